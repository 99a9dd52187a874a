package io.faultline.scenario.guidance;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The last time at which each [Trigger] occurred on each host in one run's chaos phase. A fault
/// whose window had opened before that time would have fired; [FiringOdds] builds on this. Times
/// are milliseconds from the start of chaos, and negative for events that never occurred in it.
///
/// @param effective the positions of the faults that took effect
/// @param lastFault when the last fault began
public record TriggerReach(
        SortedSet<Integer> effective, long lastFault, SortedMap<String, Host> hosts) {

    /// @param lastStart when its program last started
    /// @param triggers their fingerprints
    /// @param lastTimes the last occurrence of each
    public record Host(long lastStart, List<Integer> triggers, List<Long> lastTimes) {}

    public TriggerReach {
        effective = Collections.unmodifiableSortedSet(new TreeSet<>(effective));
        hosts = Collections.unmodifiableSortedMap(new TreeMap<>(hosts));
    }
}
