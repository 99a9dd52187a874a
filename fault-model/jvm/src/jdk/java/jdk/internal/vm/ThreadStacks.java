package jdk.internal.vm;

import io.faultline.jdk.GuestJvm.ThreadStack;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockOwners;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Takes a thread dump of a simulated program without affecting its run.
///
/// `Thread.getStackTrace` would change the run, because it schedules a runnable virtual thread
/// again. Objects are compared by identity, because hashing one would change later hash codes.
public final class ThreadStacks {

    /// The classes that run threads in the simulation, which an ordinary thread dump does not show.
    private static final List<String> SIMULATOR_CLASSES =
            List.of(
                    "io.faultline.jdk.",
                    "io.faultline.linux.",
                    "io.faultline.model.runtime.JavaProcess",
                    "io.faultline.model.runtime.MainMethod",
                    "java.lang.Program",
                    "java.lang.System$",
                    "java.lang.VirtualThread",
                    "jdk.internal.vm.");

    private ThreadStacks() {}

    private record Snapshot(Thread thread, ThreadSnapshot jdkSnapshot) {

        /// The object for which the thread is blocked, waiting or parked; null if there is none.
        Object blocker() {
            return jdkSnapshot.blocker == null ? null : jdkSnapshot.blocker.obj();
        }

        List<Object> monitorsLockedAtDepth(int depth) {
            return jdkSnapshot
                    .ownedMonitorsAt(depth)
                    .filter(it -> it != null && it != blocker())
                    .toList();
        }

        boolean ownsMonitors() {
            return IntStream.range(0, jdkSnapshot.stackTrace().length)
                    .anyMatch(depth -> !monitorsLockedAtDepth(depth).isEmpty());
        }

        boolean owns(Object monitor) {
            for (int depth = 0; depth < jdkSnapshot.stackTrace().length; depth++) {
                if (monitorsLockedAtDepth(depth).stream().anyMatch(it -> it == monitor)) {
                    return true;
                }
            }
            return false;
        }
    }

    /// Returns the stacks of the live threads of one program, none of which is running.
    public static List<ThreadStack> of(String host, List<Thread> threads) {
        var all = threads.stream().map(it -> new Snapshot(it, ThreadSnapshot.of(it))).toList();
        var owners = all.stream().filter(Snapshot::ownsMonitors).toList();
        return all.stream()
                .map(it ->
                        new ThreadStack(
                                host,
                                ProgramThreadNames.nameOrNumber(it.thread),
                                it.thread.getState(),
                                Stream.concat(awaitedLockLines(it, owners), frames(it).stream())
                                        .toList()))
                .toList();
    }

    private static Stream<String> awaitedLockLines(Snapshot waiting, List<Snapshot> owners) {
        var thread = waiting.thread;
        if (LockOwners.ownerOfAwaitedLock(thread) instanceof Thread owner) {
            return Stream.of(
                    "- waiting to lock "
                            + lockTypeName(LockSupport.getBlocker(thread))
                            + heldBySuffix(owner));
        }
        var monitor = waiting.blocker();
        if (monitor == null || monitor == LockSupport.getBlocker(thread)) {
            return Stream.empty();
        }
        if (thread.getState() != Thread.State.BLOCKED) {
            return Stream.of("- waiting on " + lockTypeName(monitor));
        }
        var owner = owners.stream().filter(it -> it.owns(monitor)).findFirst();
        return Stream.of(
                "- waiting to lock "
                        + lockTypeName(monitor)
                        + owner.map(it -> heldBySuffix(it.thread)).orElse(""));
    }

    private static String heldBySuffix(Thread owner) {
        return " held by \"" + ProgramThreadNames.nameOrNumber(owner) + "\"";
    }

    /// A hidden class keeps the name that it is first asked for, so only a program may ask.
    private static String lockTypeName(Object lock) {
        var type = lock instanceof Class<?> locked ? locked : lock.getClass();
        return (lock instanceof Class<?> ? "<class " : "<")
                + (type.isHidden() ? "hidden" : type.getName())
                + ">";
    }

    private static List<String> frames(Snapshot snapshot) {
        var stack = snapshot.jdkSnapshot.stackTrace();
        var lines = new ArrayList<String>();
        for (int depth = 0; depth < visibleFrameCount(stack); depth++) {
            var type = stack[depth].getClassName();
            if (type.equals("java.lang.ProgramThreads")
                    && stack[depth].getMethodName().equals("outside")) {
                lines.clear(); // A pinned thread waits inside the kernel.
            } else if (SIMULATOR_CLASSES.stream().noneMatch(type::startsWith)) {
                lines.add("at " + stack[depth]);
                snapshot.monitorsLockedAtDepth(depth)
                        .forEach(it -> lines.add("- locked " + lockTypeName(it)));
            }
        }
        return lines;
    }

    /// Cuts off the reflective call of the main method.
    private static int visibleFrameCount(StackTraceElement... stack) {
        int end = stack.length;
        while (end > 0 && !stack[end - 1].getClassName().endsWith(".runtime.MainMethod")) {
            end--;
        }
        if (end == 0) {
            return stack.length;
        }
        do {
            end--;
        } while (end > 0 && stack[end - 1].getModuleName() != null);
        return end;
    }
}
