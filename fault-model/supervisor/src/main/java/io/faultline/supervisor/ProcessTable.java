package io.faultline.supervisor;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.OpenFlags;
import io.faultline.supervisor.file.Credentials;
import io.faultline.supervisor.file.Device;
import io.faultline.supervisor.ptrace.GuestLauncher;
import io.faultline.supervisor.ptrace.Tracee;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// The simulated kernel's process table: creates and ends the native processes and threads of a
/// host, and gives them deterministic ids.
///
/// Every real process is a child of the JVM, whatever its simulated parent, so Linux neither sends
/// `SIGCHLD` to a guest nor leaves it zombies.
final class ProcessTable {
    /// The bits of a wait status that hold the fatal signal.
    static final int SIGNAL_BITS = 0x7F;

    /// The first process of a container; on another host, its parent. It adopts orphans.
    static final int INIT = 1;

    private static final int SIGNALLED = 128;

    /// The exit code with which a shell reports a missing command.
    private static final int NOT_FOUND = 127;

    private final Kernel kernel;
    private final GuestLauncher launcher;

    /// Includes zombies, until their parents wait for them.
    private final SortedMap<Integer, GuestProcess> processes = new TreeMap<>();

    private GuestProcess first;
    private int lastId = INIT;
    private long lastInode = 1;

    ProcessTable(Kernel kernel, GuestLauncher launcher) {
        this.kernel = kernel;
        this.launcher = launcher;
    }

    void startFirst(NativeCommand command) {
        boolean isInit = command.container().filter(it -> !it.hasInit()).isPresent();
        first = new GuestProcess(isInit ? INIT : ++lastId, () -> ++lastInode);
        first.isSubreaper = isInit;
        start(first, command, kernel.host()::print);
    }

    void startBeside(NativeCommand command, SideCommand side) {
        side.leader = new GuestProcess(++lastId, () -> ++lastInode);
        side.leader.side = side;
        start(side.leader, command, side::wrote);
    }

    void kill(SideCommand side) {
        List.copyOf(processes.values()).stream()
                .filter(it -> it.side == side && !it.hasExited())
                .forEach(it -> end(it, SignalDelivery.SIGKILL));
    }

    private void start(
            GuestProcess process, NativeCommand command, BiConsumer<byte[], Boolean> output) {
        var tracee = launcher.spawn(CallTable.HARMLESS);
        var thread = register(process, tracee);
        var host = kernel.host();
        process.descriptors.add(Device.reading(OpenFlags.READ_ONLY, _ -> new byte[0]), 0);
        process.descriptors.add(Device.output(text -> output.accept(text, false)), 0);
        process.descriptors.add(Device.output(text -> output.accept(text, true)), 0);
        var path = command.arguments().getFirst();
        try {
            process.directory = command.directory();
            command.container().ifPresent(it -> process.credentials = it.credentials());
            kernel.mounts().actAs(process.credentials);
            var file = ExecutableFile.search(kernel, process, command.candidates());
            var arguments =
                    file.leading().isEmpty()
                            ? command.arguments()
                            : Stream.concat(
                                            file.leading().stream(),
                                            command.arguments().stream().skip(1))
                                    .toList();
            launcher.load(tracee, file.binary(kernel, process), arguments, command.variables());
            loaded(thread, file);
        } catch (ErrnoException e) {
            if (process.side == null) {
                host.abort("%s cannot start %s: %s".formatted(host.name(), path, e.getMessage()));
            } else {
                process.observer = process.side;
                end(process, NOT_FOUND << Byte.SIZE);
            }
        }
    }

    private GuestThread register(GuestProcess process, Tracee leader) {
        process.leader = leader;
        process.started = kernel.clock().monotonic();
        processes.put(process.id, process);
        return addThread(process.id, process, leader);
    }

    private GuestThread addThread(int id, GuestProcess process, Tracee tracee) {
        var thread = new GuestThread(id, process, tracee);
        process.threads.add(thread);
        kernel.scheduler().wake(thread);
        return thread;
    }

    GuestThread addThread(GuestProcess process, Tracee tracee) {
        return addThread(++lastId, process, tracee);
    }

    /// @return the one thread of the new process
    GuestThread addProcess(GuestProcess parent, Tracee tracee, boolean sharesMemory) {
        return register(new GuestProcess(++lastId, parent, sharesMemory), tracee);
    }

    /// As `execve(2)`.
    void execute(GuestThread caller, String path, long arguments, long environment) {
        var file = ExecutableFile.find(kernel, caller.process, path);
        releaseRobustFutexes(caller.process);
        var thread = endOtherThreads(caller);
        try {
            launcher.load(
                    thread.tracee,
                    file.binary(kernel, caller.process),
                    file.leading(),
                    arguments,
                    environment);
        } catch (ErrnoException e) {
            if (thread == caller) {
                throw e;
            }
            end(
                    caller.process,
                    SignalDelivery.SIGSEGV); // As Linux does past the point of no return.
            return;
        }
        loaded(thread, file);
    }

    /// Leaves a process with only its first real thread, which takes the caller's place.
    private GuestThread endOtherThreads(GuestThread caller) {
        var process = caller.process;
        if (process.threads.size() == 1 && caller.tracee == process.leader) {
            return caller;
        }
        process.leader.setSignalMask(caller.tracee.signalMask());
        process.threads.forEach(this::retire);
        process.threads.stream()
                .filter(it -> it.tracee != process.leader)
                .forEach(it -> it.tracee.exit());
        process.threads.clear();
        return addThread(process.id, process, process.leader);
    }

    private void loaded(GuestThread thread, ExecutableFile file) {
        var process = thread.process;
        process.executable = file.location().name();
        process.observer =
                process.side == null
                        ? kernel.host()
                                .executed(
                                        process.name(),
                                        Path.of(kernel.files().content(file.location())))
                        : process.side;
        process.credentials = process.credentials.afterExecution();
        process.deleteTimers();
        process.memory.release();
        process.memory = new AddressSpace();
        process.segfaultAction = null;
        process.waitingLoops.clear();
        process.mapped.clear();
        thread.clearOnExit = 0;
        for (int number : process.descriptors.numbers()) {
            if (process.descriptors.closesOnExec(number)) {
                process.descriptors.close(number);
            }
        }
        releaseVforkParent(process);
    }

    private void releaseVforkParent(GuestProcess process) {
        if (process.vforkCall != null) {
            kernel.scheduler().complete(process.vforkCall, process.id);
            process.vforkCall = null;
        }
    }

    /// As `exit(2)`. The first thread stays in its stop, because Linux lets it be reaped only last.
    void exit(GuestThread thread, int status) {
        var process = thread.process;
        if (process.threads.size() == 1) {
            end(process, status);
            return;
        }
        new FutexCalls(kernel).releaseRobust(thread);
        thread.tracee.memory().writeInt(thread.clearOnExit, 0);
        kernel.futexes().wake(process.memory.word(thread.clearOnExit), 1, Futexes.ANY);
        retire(thread);
        process.threads.remove(thread);
        if (thread.tracee != process.leader) {
            thread.tracee.exit();
        }
    }

    private void retire(GuestThread thread) {
        thread.isGone = true;
        kernel.scheduler().forget(thread);
        kernel.futexes().cancel(thread.call);
        if (thread.call != null) {
            thread.call.release();
        }
    }

    /// Only another process can wait for them now, so they must be in shared memory.
    private void releaseRobustFutexes(GuestProcess process) {
        if (!process.memory.isEmpty()) {
            process.threads.forEach(new FutexCalls(kernel)::releaseRobust);
        }
    }

    /// Ends a process and notifies its parent.
    ///
    /// @param status as from `waitpid`
    void end(GuestProcess process, int status) {
        releaseRobustFutexes(process);
        kernel.scheduler().measure(process);
        kill(process, status);
        if (process.side != null) {
            process.side.ended(process, exitCode(status));
        }
        if ((status & SIGNAL_BITS) == 0) {
            process.observer.exited(status >> Byte.SIZE, process == first);
        } else {
            process.observer.killed(status & SIGNAL_BITS);
        }
        closeFiles(process);
        releaseVforkParent(process);
        var reaper = process.parent;
        while (reaper != null && !reaper.isSubreaper) {
            reaper = reaper.parent;
        }
        for (var child : children(process)) {
            child.parent = reaper;
            if (child.hasExited()) {
                notifyParent(child);
            }
            kernel.signals().send(child, SignalInfo.fromKernel(child.parentDeathSignal));
        }
        notifyParent(process);
        kernel.scheduler().recheck();
    }

    /// A parent that ignores `SIGCHLD` gets no zombies.
    private void notifyParent(GuestProcess child) {
        var parent = child.parent;
        if (parent == null || kernel.signals().ignores(parent, SignalDelivery.SIGCHLD)) {
            forget(child);
        }
        if (parent != null) {
            parent.exitedChildren++;
            kernel.signals().send(parent, SignalInfo.ofChild(child));
        }
    }

    private void kill(GuestProcess process, int status) {
        process.status = OptionalInt.of(status);
        process.leader.kill();
        process.leader.release();
        process.threads.forEach(thread -> thread.tracee.release());
        for (var thread : process.threads) {
            thread.isGone = true;
            if (thread.tracee != process.leader) {
                thread.tracee.reap();
            }
        }
        process.leader.reap();
    }

    private void closeFiles(GuestProcess process) {
        process.threads.forEach(this::retire);
        process.threads.clear();
        process.intervalTimers.values().forEach(IntervalTimer::cancel);
        process.deleteTimers();
        process.memory.release();
        for (int number : process.descriptors.numbers()) {
            process.descriptors.close(number);
        }
    }

    /// @param closesFiles whether their descriptors are closed, which their peers notice
    void killAll(boolean closesFiles) {
        var running = processes.values().stream().filter(it -> !it.hasExited()).toList();
        running.forEach(process -> kill(process, SignalDelivery.SIGKILL));
        if (closesFiles) {
            running.forEach(this::closeFiles);
        }
    }

    /// Removes a process that has exited.
    void forget(GuestProcess process) {
        processes.remove(process.id);
    }

    int threadCount() {
        return processes.values().stream().mapToInt(it -> Math.max(1, it.threads.size())).sum();
    }

    /// A working directory follows a rename of itself or of an ancestor.
    void renamed(String from, String to, boolean exchanges) {
        for (var process : processes.values()) {
            var directory = process.directory + "/";
            if (directory.startsWith(from + "/")) {
                process.directory = to + process.directory.substring(from.length());
            } else if (exchanges && directory.startsWith(to + "/")) {
                process.directory = from + process.directory.substring(to.length());
            }
        }
    }

    /// Those of a process; of the first one if it no longer exists.
    Credentials credentials(int id) {
        return processes.getOrDefault(id, first).credentials;
    }

    GuestProcess first() {
        return first;
    }

    /// The exit code of the first process as a shell reports it; empty while it runs.
    OptionalInt exitCode() {
        return first.status.isEmpty()
                ? first.status
                : OptionalInt.of(exitCode(first.status.getAsInt()));
    }

    private static int exitCode(int status) {
        return (status & SIGNAL_BITS) == 0 ? status >> Byte.SIZE : SIGNALLED + status;
    }

    Collection<GuestProcess> all() {
        return processes.values();
    }

    List<GuestProcess> children(GuestProcess parent) {
        return processes.values().stream().filter(it -> it.parent == parent).toList();
    }

    /// @param id 0 for the caller
    GuestProcess get(GuestProcess caller, int id) {
        var process = id == 0 ? caller : processes.get(id);
        ErrnoException.failIf(process == null, Errno.ESRCH);
        return process;
    }

    GuestThread thread(int id) {
        return processes.values().stream()
                .flatMap(it -> it.threads.stream())
                .filter(it -> it.id == id)
                .findFirst()
                .orElseThrow(() -> new ErrnoException(Errno.ESRCH));
    }
}
