package io.faultline.report.program;

import io.faultline.kernel.Trace;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodeWiped;
import io.faultline.report.invariant.history.Anomaly;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.invariant.history.Durability;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/// Groups the writes that a read lacks by the first crash, kill or wipe after their
/// acknowledgement. This is an order in time: the trace does not record where a write was stored.
final class LostWrites {

    private static final int CRASHES = 12;

    private LostWrites() {}

    static Lines of(Anomaly anomaly, ProgramRun run) {
        var missing = Set.copyOf(Durability.lost(run.trace(), anomaly.entry()));
        var crashes = new TreeMap<Integer, Trace.Entry>();
        for (var entry : run.trace().only(NodeCrashed.class, NodeWiped.class)) {
            if (entry.index() < anomaly.entry()) {
                crashes.put(entry.index(), entry);
            }
        }
        var groups = new TreeMap<Integer, List<ClientCall>>();
        for (var call : run.calls()) {
            if (missing.contains(call.begin())) {
                call.end()
                        .map(crashes::higherKey)
                        .ifPresent(crash ->
                                groups.computeIfAbsent(crash, _ -> new ArrayList<>()).add(call));
            }
        }
        var lines =
                groups.entrySet().stream()
                        .limit(CRASHES)
                        .map(group -> line(crashes.get(group.getKey()), group.getValue(), run))
                        .toList();
        return new Lines(lines, groups.size() - lines.size());
    }

    private static Line line(Trace.Entry crash, List<ClientCall> writes, ProgramRun run) {
        writes.sort(Comparator.comparing(run::end));
        var first = writes.getFirst();
        var last = writes.getLast();
        var what =
                crash.what() instanceof NodeWiped
                        ? "wiped"
                        : HostState.after(crash, run).description();
        var gap = Text.between(run.end(last), crash.time());
        var text =
                writes.size() == 1
                        ? "%s %s after the acknowledgement of %s".formatted(what, gap, item(last))
                        : "%s %s after the last of %s: %s to %s, acknowledged from %s to %s"
                                .formatted(
                                        what,
                                        gap,
                                        Quantity.count(writes.size(), "missing write"),
                                        item(first),
                                        item(last),
                                        Text.time(run.end(first)),
                                        Text.time(run.end(last)));
        return new Line(crash.index(), crash.time(), LogLine.host(crash), text);
    }

    private static String item(ClientCall write) {
        return Text.line(write.written().orElseGet(write::toString));
    }
}
