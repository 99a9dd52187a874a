package io.faultline.supervisor;

import io.faultline.linux.ErrnoException;
import io.faultline.linux.Invariants;
import io.faultline.linux.abi.Feature;
import io.faultline.linux.abi.FeatureTable;
import io.faultline.linux.abi.Flag;
import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.file.GuestFileSystem;
import io.faultline.supervisor.file.HostFiles;
import io.faultline.supervisor.file.MountTable;
import io.faultline.supervisor.ptrace.GuestLauncher;
import io.faultline.supervisor.ptrace.RealSystem;
import io.faultline.supervisor.ptrace.SharedPages;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The simulated Linux kernel that serves the native processes of one host, from boot to shutdown.
/// It creates the subsystems (clock, scheduler, process table, signals, file system, system call
/// table) and gives them access to each other.
final class Kernel {
    private final SimulatedHost host;
    private final RealSystem realSystem = new RealSystem();
    private final SharedPages sharedPages = new SharedPages(realSystem);

    private final GuestClock clock;
    private final GuestScheduler scheduler;
    private final ProcessTable processes;
    private final SignalDelivery signals;
    private final Futexes futexes;
    private final MountTable mounts;
    private final GuestFileSystem files;
    private final SystemFiles systemFiles;
    private final DiskMappings mappings;
    private final UnixSocketNamespace unixSocketNamespace = new UnixSocketNamespace(this);
    private final SegfaultHandlers segfaultHandlers = new SegfaultHandlers(this);
    private final CallTable callTable;
    private final Set<String> reportedFeatures = new HashSet<>();

    Kernel(
            SimulatedHost host,
            GuestScheduler.Tracing tracing,
            NativeCommand command,
            HostFiles hostFiles,
            Map<String, String> defaults) {
        this.host = host;
        clock = new GuestClock(host, sharedPages);
        scheduler = new GuestScheduler(this, tracing);
        processes =
                new ProcessTable(this, new GuestLauncher(realSystem, sharedPages, host::random));
        signals = new SignalDelivery(this);
        futexes = new Futexes(scheduler);
        mounts = new MountTable(realSystem, hostFiles, command.installations());
        files =
                new GuestFileSystem(
                        realSystem,
                        hostFiles,
                        mounts,
                        host.disk(),
                        clock::realtime,
                        scheduler::recheckBlockedCalls,
                        directory -> systemFiles().namesIn(directory));
        systemFiles = new SystemFiles(this, defaults);
        mappings = new DiskMappings(host.disk());
        callTable = new CallTable(this);
    }

    /// Fails a call because of a feature that does not work, and reports it if its level says so.
    ///
    /// @return the exception to throw
    ErrnoException refuse(Feature feature) {
        Invariants.check(
                feature.support().fails(), "only a feature that is listed as failing is refused");
        if (feature.support().isReported() && reportedFeatures.add(feature.name())) {
            host.reportUnsupported(feature);
        }
        return new ErrnoException(feature.support().errno());
    }

    /// The feature with a number, even if it fails. An unlisted number is refused.
    <F extends Feature.Numbered> F lookUp(FeatureTable<F> table, int number) {
        return table.find(number).orElseThrow(() -> refuse(table.unlisted(number)));
    }

    /// Refuses a call if one of its flags does not work.
    ///
    /// @return the flags
    int requireSupportedFlags(Flag.Group group, int flags) {
        var failing = group.firstFailingFlag(flags);
        if (failing.isPresent()) {
            throw refuse(failing.get());
        }
        return flags;
    }

    byte[] randomBytes(int count) {
        var bytes = Abi.struct(Math.ceilDiv(count, Long.BYTES) * Long.BYTES);
        while (bytes.hasRemaining()) {
            bytes.putLong(host.random());
        }
        return Arrays.copyOf(bytes.array(), count);
    }

    /// @param isSimulated whether the simulated network and disk are notified
    void close(boolean isSimulated) {
        scheduler.stop();
        processes.killAll(isSimulated);

        files.closeAll();
        sharedPages.close();
        realSystem.close();
    }

    SimulatedHost host() {
        return host;
    }

    RealSystem realSystem() {
        return realSystem;
    }

    SharedPages sharedPages() {
        return sharedPages;
    }

    GuestClock clock() {
        return clock;
    }

    GuestScheduler scheduler() {
        return scheduler;
    }

    ProcessTable processes() {
        return processes;
    }

    SignalDelivery signals() {
        return signals;
    }

    SegfaultHandlers segfaultHandlers() {
        return segfaultHandlers;
    }

    Futexes futexes() {
        return futexes;
    }

    MountTable mounts() {
        return mounts;
    }

    GuestFileSystem files() {
        return files;
    }

    SystemFiles systemFiles() {
        return systemFiles;
    }

    DiskMappings mappings() {
        return mappings;
    }

    UnixSocketNamespace unixSocketNamespace() {
        return unixSocketNamespace;
    }

    CallTable callTable() {
        return callTable;
    }
}
