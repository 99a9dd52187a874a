package java.lang;

import io.faultline.jdk.GuestJvm.Deadlock;
import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.SimulatedJvm;

import jdk.internal.vm.Monitors;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockOwners;
import java.util.concurrent.locks.LockSupport;

/// The wait-for graph of a simulated program's live threads, virtual ones included. It detects
/// deadlocks (lock cycles), and hangs in which no thread can ever run again.
public final class WaitGraph {

    private final SortedMap<Long, VirtualThread> liveThreads = new TreeMap<>();

    /// The threads of cycles that have been reported.
    private final Set<Long> deadlockedThreadIds = new HashSet<>();

    /// A thread starts.
    @InPlaceOf(VirtualThread.class)
    public static void externalSubmitRunContinuationOrThrow(VirtualThread thread) {
        if (thread.scheduler instanceof SimulatedJvm jvm) {
            jvm.waitGraph().liveThreads.put(thread.tid, thread);
            ProgramThreadNames.labelForDebugger(thread);
        }
        thread.externalSubmitRunContinuationOrThrow();
    }

    /// A thread has terminated.
    @InPlaceOf(VirtualThread.class)
    public static void afterDone(VirtualThread thread, boolean notifyContainer) {
        if (thread.scheduler instanceof SimulatedJvm jvm) {
            jvm.waitGraph().liveThreads.remove(thread.tid);
            jvm.failures().forgetThread(thread);
            jvm.onStepTerminated(thread.runContinuation);
        }
        thread.afterDone(notifyContainer);
    }

    /// The live threads, oldest first.
    public List<Thread> threads() {
        return List.copyOf(liveThreads.values());
    }

    /// What the oldest thread waits for, if every thread waits without a timeout for another thread
    /// of the program.
    public Optional<String> describeHang() {
        if (liveThreads.isEmpty()
                || !liveThreads.values().stream().allMatch(WaitGraph::needsAnotherThreadToWake)) {
            return Optional.empty();
        }
        var first = liveThreads.firstEntry().getValue();
        return Optional.of(
                "thread '"
                        + first.getName()
                        + "' waits forever at "
                        + StuckThreads.topApplicationFrame(first));
    }

    private static boolean needsAnotherThreadToWake(VirtualThread thread) {
        return switch (thread.state) {
            case VirtualThread.BLOCKED, VirtualThread.WAIT -> true;
            case VirtualThread.PARKED, VirtualThread.PINNED -> !waitsForIo(thread);
            default -> false;
        };
    }

    /// Sockets, selectors and the disk park a thread with themselves as the blocker.
    private static boolean waitsForIo(Thread thread) {
        var blocker = LockSupport.getBlocker(thread);
        return blocker != null && blocker.getClass().getPackageName().equals("sun.nio.ch");
    }

    /// The lock cycles that have formed since the last call. A wait with a timeout is part of none.
    public List<Deadlock> newDeadlocks() {
        var owners = lockOwnersByWaiter();
        var found = new ArrayList<Deadlock>();
        var visited = new HashSet<>(deadlockedThreadIds);
        for (long start : owners.keySet()) {
            var path = new ArrayList<Long>();
            Long at = start;
            while (at != null && visited.add(at)) {
                path.add(at);
                at = owners.get(at);
            }
            if (path.contains(at)) {
                var cycle = path.subList(path.indexOf(at), path.size());
                deadlockedThreadIds.addAll(cycle);
                found.add(describeDeadlock(cycle));
            }
        }
        return found;
    }

    /// For each thread that waits for a lock, the owner of that lock if it waits for one, too.
    private SortedMap<Long, Long> lockOwnersByWaiter() {
        var waiting = liveThreads.values().stream().filter(WaitGraph::waitsForLock).toList();
        var monitors = new HashMap<Long, Monitors>();
        if (waiting.size() > 1 && waiting.stream().anyMatch(WaitGraph::isBlockedOnMonitor)) {
            waiting.forEach(thread -> monitors.put(thread.tid, Monitors.of(thread)));
        }
        var holders =
                monitors.entrySet().stream()
                        .filter(it -> !it.getValue().ownedMonitors().isEmpty())
                        .toList();
        var owners = new TreeMap<Long, Long>();
        for (var thread : waiting) {
            if (!isBlockedOnMonitor(thread)) {
                owners.put(thread.tid, LockOwners.ownerOfAwaitedLock(thread).tid);
            } else if (!monitors.isEmpty()) {
                var wanted = monitors.get(thread.tid).awaitedMonitor();
                holders.stream()
                        .filter(holder -> wanted != null && holder.getValue().owns(wanted))
                        .map(Map.Entry::getKey)
                        .findAny()
                        .ifPresent(owner -> owners.put(thread.tid, owner));
            }
        }
        return owners;
    }

    private static boolean waitsForLock(VirtualThread thread) {
        boolean isParked =
                thread.state == VirtualThread.PARKED || thread.state == VirtualThread.PINNED;
        return isBlockedOnMonitor(thread)
                || isParked && LockOwners.ownerOfAwaitedLock(thread) != null;
    }

    private static boolean isBlockedOnMonitor(VirtualThread thread) {
        return thread.state == VirtualThread.BLOCKED;
    }

    private Deadlock describeDeadlock(List<Long> cycle) {
        var names = new ArrayList<String>();
        var stacks = new ArrayList<String>();
        for (int i = 0; i < cycle.size(); i++) {
            var thread = liveThreads.get(cycle.get(i));
            var owner = liveThreads.get(cycle.get((i + 1) % cycle.size()));
            names.add("'" + thread.getName() + "'");
            stacks.add(
                    "thread '%s' waits for a %s held by '%s'"
                            .formatted(
                                    thread.getName(),
                                    isBlockedOnMonitor(thread) ? "monitor" : "lock",
                                    owner.getName()));
            stacks.addAll(ProgramFailures.frameLines(thread.getStackTrace()));
        }
        return new Deadlock(String.join(", ", names), String.join("\n", stacks));
    }
}
