package io.faultline.supervisor;

import java.util.ArrayList;
import java.util.List;

/// The processor time of a thread or process. Computation is free, so it consists of the time of
/// system calls and of busy waiting.
final class ProcessorTime {
    private final List<Alarm> alarms = new ArrayList<>(0);
    private long nanos;

    private record Alarm(long dueNanos, Runnable action) {}

    long nanos() {
        return nanos;
    }

    void add(long used) {
        nanos += used;
        if (!alarms.isEmpty()) {
            var due = alarms.stream().filter(it -> it.dueNanos <= nanos).toList();
            alarms.removeAll(due);
            due.forEach(it -> it.action.run());
        }
    }

    /// Runs an action once it has reached a value.
    ///
    /// @return cancels the action
    Runnable addAlarm(long due, Runnable action) {
        var alarm = new Alarm(due, action);
        alarms.add(alarm);
        return () -> alarms.remove(alarm);
    }
}
