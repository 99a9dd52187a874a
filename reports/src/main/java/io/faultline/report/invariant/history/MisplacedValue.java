package io.faultline.report.invariant.history;

import java.util.Optional;
import java.util.stream.Stream;

/// Explains a read of a value that was never written to its object, but to another one. This is how
/// a response looks that was matched with the wrong request.
final class MisplacedValue {

    private MisplacedValue() {}

    /// The anomaly with the write of that value, and with the reader's last call on the other
    /// object if that got no response. Any other anomaly is unchanged.
    static Anomaly explain(Anomaly anomaly, ClientHistory history) {
        if (anomaly.calls().size() != 1 || anomaly.values().size() != 1) {
            return anomaly;
        }
        var earlier =
                history.calls().reversed().stream()
                        .map(ClientCall::call)
                        .filter(it -> it.begin() < anomaly.entry())
                        .toList();
        var read =
                earlier.stream().filter(it -> it.begin() == anomaly.calls().getFirst()).findFirst();
        var value = Optional.of(anomaly.values().getFirst());
        var write =
                earlier.stream().filter(it -> it.mutates() && it.value().equals(value)).findFirst();
        if (read.isEmpty()
                || read.get().mutates()
                || write.isEmpty()
                || write.get().object().equals(read.get().object())) {
            return anomaly;
        }
        var unanswered =
                earlier.stream()
                        .filter(it ->
                                it.begin() < read.get().begin() && it.begin() > write.get().begin())
                        .filter(it ->
                                it.client().equals(read.get().client())
                                        && it.object().equals(write.get().object())
                                        && it.isOpen())
                        .findFirst();
        return Anomaly.of(
                read.get().withResponse(anomaly.entry(), read.get().result()),
                Stream.concat(write.stream(), unanswered.stream()).toList(),
                "%s saw the value that %s wrote to another key%s"
                        .formatted(
                                read.get().describe(),
                                write.get().describe(),
                                unanswered.map(it -> ", after " + it.describe()).orElse("")));
    }
}
