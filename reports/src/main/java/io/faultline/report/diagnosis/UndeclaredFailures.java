package io.faultline.report.diagnosis;

import io.faultline.model.observation.EntityObserved.MessageDiscarded;
import io.faultline.model.observation.EntityObserved.MessageReceived;
import io.faultline.report.metric.OmittedTraffic;
import io.faultline.report.text.NameRanges;
import io.faultline.report.text.Printable;
import io.faultline.report.timeline.EntityRole;
import io.faultline.report.timeline.Life;
import io.faultline.report.timeline.RunTimeline;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Finds entities that may have failed without an exit. Only their own code knows what a role or a
/// silence means, so these keep a [Cascade] from being ruled out, but prove none.
final class UndeclaredFailures {

    /// An entity has fallen silent after this many of its longest pauses between messages.
    private static final int SILENT_PAUSES = 3;

    private static final int MAX_LISTED = 3;

    private final ProgramHistory run;
    private final FaultReach faults;
    private final long start;

    /// @param start when the system had started
    UndeclaredFailures(ProgramHistory run, FaultReach faults, long start) {
        this.run = run;
        this.faults = faults;
        this.start = start;
    }

    /// Describes them, if there are enough for a cascade.
    Optional<String> describe() {
        var byRole = hostsByNewRole();
        for (var role : byRole.entrySet()) {
            if (role.getValue().size() > 1) {
                return Optional.of(
                        sentence(
                                role.getValue(),
                                "ended in the new role " + Printable.sanitize(role.getKey())));
            }
        }
        var omitted = OmittedTraffic.in(run.trace());
        if (omitted.isPresent()) {
            return Optional.of(
                    "no host was declared failed, and the trace has no messages since %s; shorten the run"
                            .formatted(omitted.get().since()));
        }
        var silent = silentHosts();
        return silent.size() > 1
                ? Optional.of(sentence(silent, "stopped sending messages"))
                : Optional.empty();
    }

    private static String sentence(List<String> hosts, String what) {
        return "no host was declared failed, but %s %s; let an entity that detects a failure call believe"
                .formatted(NameRanges.abbreviate(hosts, MAX_LISTED), what);
    }

    /// The hosts that end in a role that none had before the first fault.
    private SortedMap<String, List<String>> hostsByNewRole() {
        var roles = EntityRole.in(run.trace());
        long trigger = run.timeline().faults().isEmpty() ? start : run.timeline().firstFaultNanos();
        var usual = new HashSet<String>();
        var seen = new HashSet<String>();
        for (var period : roles) {
            if (seen.add(period.host()) || period.from() <= trigger) {
                usual.add(period.role());
            }
        }
        var byRole = new TreeMap<String, List<String>>();
        for (var period : roles) {
            if (period.to() == RunTimeline.NEVER
                    && !usual.contains(period.role())
                    && isUnexplained(period.host(), period.from())) {
                byRole.computeIfAbsent(period.role(), _ -> new ArrayList<>()).add(period.host());
            }
        }
        return byRole;
    }

    /// The hosts that sent messages by themselves, and stopped although they are up.
    private List<String> silentHosts() {
        var senders = new TreeMap<String, Sender>();
        for (var entry : run.trace().only(MessageReceived.class, MessageDiscarded.class)) {
            switch (entry.what()) {
                case MessageReceived it ->
                        senders.computeIfAbsent(it.from(), _ -> new Sender())
                                .add(entry.time().nanos());
                case MessageDiscarded it when !it.response() ->
                        senders.computeIfAbsent(it.from(), _ -> new Sender())
                                .add(entry.time().nanos());
                default -> {}
            }
        }
        // If the clients have finished, the servers have nothing to do.
        long busyUntil = run.calls().isEmpty() ? run.endNanos() : run.calls().getLast().toNanos();
        return senders.entrySet().stream()
                .filter(it ->
                        it.getValue().hasStopped(start, busyUntil)
                                && isUnexplained(it.getKey(), it.getValue().last))
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean isUnexplained(String host, long time) {
        return !run.isClient(host)
                && run.timeline().isUp(host, run.endNanos())
                && faults.explaining(host, time).isEmpty();
    }

    private static final class Sender {

        /// Fewer messages, such as the votes of one election, show no rhythm.
        private static final int MIN_MESSAGES = 10;

        private int count;
        private long last;
        private long longestPause;

        void add(long time) {
            longestPause = count++ == 0 ? 0 : Math.max(longestPause, time - last);
            last = time;
        }

        boolean hasStopped(long start, long end) {
            return count >= MIN_MESSAGES
                    && last > start
                    && end - last
                            > Math.max(Life.SUCCESSFUL_START_NANOS, SILENT_PAUSES * longestPause);
        }
    }
}
