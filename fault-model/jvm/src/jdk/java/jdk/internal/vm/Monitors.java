package jdk.internal.vm;

import java.util.ArrayList;
import java.util.List;

/// The monitors of a thread that is blocked on one, as the JVM reports them for a thread dump.
///
/// @param wanted the monitor that the thread waits to enter; null if the JVM does not know it
/// @param owned the monitors that it holds
public record Monitors(Object wanted, List<Object> owned) {

    /// Takes a snapshot of a thread that is not running.
    public static Monitors of(Thread thread) {
        var snapshot = ThreadSnapshot.of(thread);
        var owned = new ArrayList<>();
        for (int depth = 0; depth < snapshot.stackTrace().length; depth++) {
            snapshot.ownedMonitorsAt(depth).forEach(owned::add);
        }
        return new Monitors(snapshot.blocker == null ? null : snapshot.blocker.obj(), owned);
    }

    /// Compares by identity: asking for a hash code would change those that the program gets.
    public boolean owns(Object monitor) {
        return monitor != wanted && owned.stream().anyMatch(each -> each == monitor);
    }
}
