package io.faultline.scenario.search;

import java.util.List;

/// The new behaviour that one run of a search found: a failure signature, or overlaps of a fault
/// with a recovery phase, that no earlier run had. Used to report whether more seeds still find
/// more.
///
/// @param runs the number of runs counted so far, including this one
/// @param seed the run's seed
/// @param signature the failure signature if it is new; otherwise empty
/// @param meetings the pairs of fault kind and recovery phase that overlapped for the first time,
///   such as `crash and rebalancing`
public record SearchDiscovery(long runs, long seed, String signature, List<String> meetings) {

    public SearchDiscovery {
        meetings = List.copyOf(meetings);
    }

    boolean isEmpty() {
        return signature.isEmpty() && meetings.isEmpty();
    }
}
