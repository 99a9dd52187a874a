package io.faultline.scenario.guidance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Estimates, for a guided search, the probability that the [Trigger] of an event-triggered fault
/// occurs within its time window, so that few runs are wasted on faults that never fire.
///
/// Many triggers occur only while a host starts, or while the system reacts to a fault. The
/// estimate is therefore the fraction of the earlier runs with the same [Outlook] in which the
/// trigger occurred after the window would have opened.
final class FiringOdds {

    /// Makes an estimate from few runs cautious.
    private static final double PRIOR_MISSES = 0.25;

    /// The disturbance that a host sees after the window opens.
    enum Outlook {
        RESTART,
        /// No restart, but a fault somewhere.
        FAULT,
        QUIET
    }

    /// One host in one run, or all hosts together.
    ///
    /// @param lastTimeByTrigger the last occurrence of each trigger, by fingerprint; looked up,
    ///   never iterated
    private record History(
            long lastStartMillis, long lastFaultMillis, Map<Integer, Long> lastTimeByTrigger) {

        Outlook outlookFrom(long from) {
            if (lastStartMillis >= from) {
                return Outlook.RESTART;
            }
            return lastFaultMillis >= from ? Outlook.FAULT : Outlook.QUIET;
        }
    }

    /// The empty key stands for any host. Looked up, never iterated.
    private final Map<Optional<String>, List<History>> historiesByHost = new HashMap<>();

    void add(TriggerReach reach) {
        var anywhere = new HashMap<Integer, Long>();
        reach.hosts()
                .forEach((name, host) -> {
                    var last = new HashMap<Integer, Long>();
                    for (int i = 0; i < host.triggers().size(); i++) {
                        last.put(host.triggers().get(i), host.lastTimes().get(i));
                        anywhere.merge(host.triggers().get(i), host.lastTimes().get(i), Math::max);
                    }
                    add(Optional.of(name), new History(host.lastStart(), reach.lastFault(), last));
                });
        long lastStart =
                reach.hosts().values().stream()
                        .mapToLong(TriggerReach.Host::lastStart)
                        .max()
                        .orElse(-1);
        add(Optional.empty(), new History(lastStart, reach.lastFault(), anywhere));
    }

    private void add(Optional<String> host, History history) {
        historiesByHost.computeIfAbsent(host, _ -> new ArrayList<>()).add(history);
    }

    /// @param host empty for any
    /// @param from when the window opens, in milliseconds from the start of chaos
    double firingProbability(Trigger trigger, Optional<String> host, long from, Outlook outlook) {
        int fingerprint = trigger.stableHash();
        int runs = 0;
        int hits = 0;
        for (var history : historiesByHost.getOrDefault(host, List.of())) {
            if (history.outlookFrom(from) == outlook) {
                runs++;
                hits += history.lastTimeByTrigger().getOrDefault(fingerprint, -1L) >= from ? 1 : 0;
            }
        }
        return hits / (runs + PRIOR_MISSES);
    }
}
