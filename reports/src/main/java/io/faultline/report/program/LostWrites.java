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
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Correlates lost acknowledged writes with faults, for a failure report: the faults that were
/// active at every acknowledgement, and the first crash, kill or wipe after each write. This shows
/// only temporal order; [DiscardedWrites] shows the data that a crash removed from a disk.
final class LostWrites {

    private static final int MAX_SHOWN = 12;

    private LostWrites() {}

    /// The writes that an anomaly's read lacks, in order of acknowledgement.
    static List<ClientCall> in(Anomaly anomaly, ProgramRun run) {
        var missing = Set.copyOf(Durability.lostWriteEntries(run.clientHistory(), anomaly.entry()));
        return run.calls().stream()
                .filter(call -> missing.contains(call.invocationIndex()))
                .sorted(Comparator.comparing(run::endTime))
                .toList();
    }

    /// @param suspect the hosts whose crashes may have lost the writes
    static Lines correlatedFaults(
            List<ClientCall> writes, Anomaly anomaly, Predicate<String> suspect, ProgramRun run) {
        var lines =
                Stream.concat(
                                faultsDuring(writes, run),
                                crashesAfter(writes, anomaly, suspect, run))
                        .toList();
        return new Lines(
                lines.stream().limit(MAX_SHOWN).toList(), Math.max(0, lines.size() - MAX_SHOWN));
    }

    private static Stream<Line> faultsDuring(List<ClientCall> writes, ProgramRun run) {
        if (writes.isEmpty()) {
            return Stream.empty();
        }
        var first = run.endTime(writes.getFirst());
        var last = run.endTime(writes.getLast());
        var which =
                writes.size() == 1
                        ? "the missing write was"
                        : "all " + Quantity.count(writes.size()) + " missing writes were";
        return run.faults().stream()
                .filter(InjectedFault::tookEffect)
                .filter(it ->
                        it.distanceNanos(first, first) == 0 && it.distanceNanos(last, last) == 0)
                .map(it ->
                        new Line(
                                it.entryIndex(),
                                it.from(),
                                "",
                                which + " acknowledged during " + it));
    }

    private static Stream<Line> crashesAfter(
            List<ClientCall> writes, Anomaly anomaly, Predicate<String> suspect, ProgramRun run) {
        var crashes = new TreeMap<Integer, Trace.Entry>();
        for (var entry : run.trace().only(NodeCrashed.class, NodeWiped.class)) {
            if (entry.index() < anomaly.entry() && suspect.test(LogLine.host(entry))) {
                crashes.put(entry.index(), entry);
            }
        }
        var groups = new TreeMap<Integer, List<ClientCall>>();
        for (var write : writes) {
            write.endIndex()
                    .map(crashes::higherKey)
                    .ifPresent(crash ->
                            groups.computeIfAbsent(crash, _ -> new ArrayList<>()).add(write));
        }
        return groups.entrySet().stream()
                .map(group ->
                        describeCrashAfterWrites(
                                crashes.get(group.getKey()), group.getValue(), run));
    }

    private static Line describeCrashAfterWrites(
            Trace.Entry crash, List<ClientCall> writes, ProgramRun run) {
        var first = writes.getFirst();
        var last = writes.getLast();
        var what =
                crash.what() instanceof NodeWiped
                        ? "wiped"
                        : HostState.after(crash, run).description();
        var gap = Timestamps.formatInterval(run.endTime(last), crash.time());
        var text =
                writes.size() == 1
                        ? "%s %s after the acknowledgement of %s"
                                .formatted(what, gap, writtenValue(last))
                        : "%s %s after the last of %s: %s to %s, acknowledged from %s to %s"
                                .formatted(
                                        what,
                                        gap,
                                        Quantity.count(writes.size(), "missing write"),
                                        writtenValue(first),
                                        writtenValue(last),
                                        Timestamps.formatInstant(run.endTime(first)),
                                        Timestamps.formatInstant(run.endTime(last)));
        return new Line(crash.index(), crash.time(), LogLine.host(crash), text);
    }

    private static String writtenValue(ClientCall write) {
        return Excerpts.truncateLine(write.writtenValue().orElseGet(write::toString));
    }
}
