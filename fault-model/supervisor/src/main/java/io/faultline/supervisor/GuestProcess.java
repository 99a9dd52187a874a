package io.faultline.supervisor;

import io.faultline.supervisor.file.DescriptorTable;
import io.faultline.supervisor.file.FileNode;
import io.faultline.supervisor.file.OpenFile;
import io.faultline.supervisor.ptrace.Tracee;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The simulated kernel's state of one native guest process: its threads, file descriptors, pending
/// signals, timers, working directory and exit status.
final class GuestProcess {
    private static final int DEFAULT_UMASK = 0x12;

    final int id;
    final List<GuestThread> threads = new ArrayList<>();
    final DescriptorTable descriptors;

    /// The signals that every thread had blocked when they were sent.
    final PendingSignals pending = new PendingSignals();

    /// The files on which it may hold POSIX locks.
    final Set<FileNode> locked = new HashSet<>();

    /// The real descriptors of the files that it has mapped.
    final Map<OpenFile, Long> mapped = new HashMap<>(); // never iterated

    /// Null for the first process, and for an orphan.
    GuestProcess parent;

    /// Its first real thread, whose id is that of the real process.
    Tracee leader;

    AddressSpace memory = new AddressSpace();
    String executable = "";
    ProcessObserver observer;
    String directory = "/";
    int group;
    int session;
    int umask = DEFAULT_UMASK;
    int parentDeathSignal;
    int exitedChildren;
    long cpuNanos;

    /// Notifies its [SignalFile]s of a new signal.
    Runnable signalled = () -> {};

    /// `ITIMER_REAL`; null until it is first set.
    IntervalTimer alarm;

    /// The timers from `timer_create`, by id.
    final SortedMap<Integer, TimerCalls.PosixTimer> timers = new TreeMap<>();

    /// When it was created, on the monotonic clock.
    long started;

    /// The call that waits until this process executes a program or ends.
    InterceptedCall vforkCall;

    /// As from `waitpid`; empty while it runs.
    OptionalInt status = OptionalInt.empty();

    /// Creates the host's first process.
    GuestProcess(int id) {
        this.id = id;
        descriptors = new DescriptorTable();
        group = id;
        session = id;
    }

    GuestProcess(int id, GuestProcess parent, boolean sharesMemory) {
        this.id = id;
        this.parent = parent;
        descriptors = parent.descriptors.copy();
        mapped.putAll(parent.mapped);
        memory = sharesMemory ? parent.memory : parent.memory.copy();
        executable = parent.executable;
        observer = parent.observer.forked();
        directory = parent.directory;
        group = parent.group;
        session = parent.session;
        umask = parent.umask;
    }

    int parentId() {
        return parent == null ? ProcessTable.INIT : parent.id;
    }

    void deleteTimers() {
        timers.values().forEach(it -> it.timer().cancel());
        timers.clear();
    }

    boolean hasExited() {
        return status.isPresent();
    }

    /// The file name of its program.
    String name() {
        return executable.substring(executable.lastIndexOf('/') + 1);
    }
}
