package io.faultline.report.invariant.history;

import java.util.Comparator;
import java.util.List;

/// A response that a correct service cannot give.
///
/// @param entry the index of the response in the trace
/// @param sentence names the operations involved
public record Anomaly(int entry, String sentence) {

    /// A call that no order of the other calls explains.
    static Anomaly unordered(Call call, List<Call> others) {
        var names =
                others.stream()
                        .sorted(Comparator.comparingInt(Call::begin))
                        .map(Call::describe)
                        .toList();
        if (names.isEmpty()) {
            return unwritten(call);
        }
        var head = String.join(", ", names.subList(0, names.size() - 1));
        return new Anomaly(
                call.end(),
                "%s cannot be linearized with %s"
                        .formatted(
                                call.describe(),
                                head.isEmpty()
                                        ? names.getLast()
                                        : head + " and " + names.getLast()));
    }

    /// A call that saw something before any call wrote it.
    static Anomaly unwritten(Call call) {
        return new Anomaly(call.end(), call.describe() + " saw a value that no call had written");
    }
}
