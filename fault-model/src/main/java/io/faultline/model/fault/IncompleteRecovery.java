package io.faultline.model.fault;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.CallObserved;

import java.util.List;
import java.util.Optional;

/// Annotates a trace with what the system has not done since its last episode. If that is nothing,
/// it has recovered.
///
/// @param calls regular calls that have not succeeded again
/// @param servers restarted hosts that have opened no port
/// @param dueDeliveries those that a broker must or may still repeat
public record IncompleteRecovery(
        int episode, List<Activity> calls, List<String> servers, List<CallObserved> dueDeliveries) {

    /// @param write one kind of write; empty for any call. The callee may change with a failover
    public record Activity(NodeId caller, Optional<String> write) {}

    /// Empty if the system has recovered, or chaos ended too soon to tell.
    public static Optional<IncompleteRecovery> in(Trace trace) {
        return Annotation.in(trace, IncompleteRecovery.class).stream()
                .map(Annotation::value)
                .filter(it ->
                        !(it.calls.isEmpty() && it.servers.isEmpty() && it.dueDeliveries.isEmpty()))
                .findFirst();
    }

    /// For example `worker did not complete 'BRPOP' again`.
    public String describe() {
        if (!servers.isEmpty()) {
            return String.join(", ", servers) + " opened no port again";
        }

        if (calls.isEmpty()) {
            var due = dueDeliveries.getLast();
            return "%s may still repeat a '%s' to %s (its timeout may outlast the run)"
                    .formatted(due.from(), due.call(), due.to());
        }
        var last = calls.getLast();
        long others = calls.stream().filter(it -> it.write.isPresent() && !it.equals(last)).count();
        return "%s did not complete %s again%s"
                .formatted(
                        last.caller,
                        last.write.map(it -> "'" + it + "'").orElse("any call"),
                        others > 0 ? " (other regular writes that stopped: " + others + ")" : "");
    }
}
