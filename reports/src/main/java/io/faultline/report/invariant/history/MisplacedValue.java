package io.faultline.report.invariant.history;

import java.util.Optional;
import java.util.stream.Stream;

/// Explains a read of a value that was never written to its object, but to another one. This is how
/// a response looks that was matched with the wrong request.
final class MisplacedValue {

    private MisplacedValue() {}

    /// The anomaly with the write of that value, and with the reader's last call on the other
    /// object if that got no response. Any other anomaly is unchanged.
    static Anomaly withMisplacedWrite(Anomaly anomaly, ClientHistory history) {
        if (anomaly.calls().size() != 1 || anomaly.values().size() != 1) {
            return anomaly;
        }
        var earlier =
                history.calls().reversed().stream()
                        .map(ClientCall::call)
                        .filter(it -> it.invocationIndex() < anomaly.entry())
                        .toList();
        var read =
                earlier.stream()
                        .filter(it -> it.invocationIndex() == anomaly.calls().getFirst())
                        .findFirst();
        var value = Optional.of(anomaly.values().getFirst());
        var write =
                earlier.stream()
                        .filter(it -> it.mayMutate() && it.value().equals(value))
                        .findFirst();
        if (read.isEmpty()
                || read.get().mayMutate()
                || write.isEmpty()
                || write.get().object().equals(read.get().object())) {
            return anomaly;
        }
        var unanswered =
                earlier.stream()
                        .filter(it ->
                                it.invocationIndex() < read.get().invocationIndex()
                                        && it.invocationIndex() > write.get().invocationIndex())
                        .filter(it ->
                                it.client().equals(read.get().client())
                                        && it.object().equals(write.get().object())
                                        && it.hasNoResponse())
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
