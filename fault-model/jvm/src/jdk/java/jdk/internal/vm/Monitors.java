package jdk.internal.vm;

import java.util.ArrayList;
import java.util.List;

/// The monitors that a thread holds and waits for, as the JVM reports them for a thread dump.
///
/// @param awaitedMonitor the monitor that the thread waits to enter; null if the JVM does not know
///   it
/// @param ownedMonitors the monitors that it holds
/// @param isTopFrameInNamedModule whether its innermost frame is in a named module, as the JDK's
///   code is
public record Monitors(
        Object awaitedMonitor, List<Object> ownedMonitors, boolean isTopFrameInNamedModule) {

    /// Takes a snapshot of a thread that is not running.
    public static Monitors of(Thread thread) {
        var snapshot = ThreadSnapshot.of(thread);
        var owned = new ArrayList<>();
        var frames = snapshot.stackTrace();
        for (int depth = 0; snapshot.locks.length > 0 && depth < frames.length; depth++) {
            snapshot.ownedMonitorsAt(depth).forEach(owned::add);
        }
        return new Monitors(
                snapshot.blocker == null ? null : snapshot.blocker.obj(),
                owned,
                frames.length > 0 && frames[0].getModuleName() != null);
    }

    /// Compares by identity: asking for a hash code would change those that the program gets.
    public boolean owns(Object monitor) {
        return monitor != awaitedMonitor
                && ownedMonitors.stream().anyMatch(each -> each == monitor);
    }
}
