package io.faultline.jdk;

import io.faultline.jdk.natives.NativeProcess;
import io.faultline.linux.HostFileSystem;

import jdk.internal.vm.ThreadStacks;

import sun.nio.ch.Descriptors;
import sun.nio.ch.ProcessDisk;

import java.io.InputStream;
import java.lang.ref.WeaklyReachable;
import java.net.ClassPaths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Delayed;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One simulated Java process: its threads, class loader, open descriptors, private JDK state and
/// exit status.
///
/// Every thread of the process is a virtual thread whose scheduler is this object, and a new thread
/// inherits the scheduler of its parent. `execute` and `schedule` turn the JDK's requests to run a
/// thread into simulation events, through the [Platform].
public final class SimulatedJvm extends ForkJoinPool implements GuestJvm {

    private static final AtomicLong PROCESS_COUNTER = new AtomicLong();

    /// The carrier threads that are blocked by a pinned program thread.
    private static final Map<Thread, Staying> PINNED_WAITS = new ConcurrentHashMap<>();

    /// The processes of the current run, except terminated ones whose memory has been released.
    private static final List<SimulatedJvm> ALL_PROCESSES = new ArrayList<>();

    /// The name of the host on which a thread ran last.
    private static String lastActiveHost;

    /// A program thread that waits while pinned to its carrier.
    private record Staying(Thread thread, Platform.Stay pinnedWait) {}

    /// The high bits of thread ids. The JVM identifies monitor owners by id, so ids must be unique
    /// across programs.
    private final long threadIdPrefix = PROCESS_COUNTER.incrementAndGet() << Integer.SIZE;

    /// The system properties that are copied from the real JVM, since they do not vary among runs.
    private static final Pattern INHERITED_PROPERTIES =
            Pattern.compile(
                    "java\\.(class\\.version|(runtime|specification|vendor|version)(\\..*)?)"
                        + "|java\\.vm\\.(name|vendor|version|specification\\..*)"
                        + "|(file|line|path)\\.separator|(file|native|std(err|in|out))\\.encoding"
                        + "|os\\.(arch|name)|sun\\.(arch|cpu|io|jnu)\\..*");

    /// The real wall-clock time at which the first program started in this JVM, in seconds.
    private static final long REAL_START_SECONDS = System.currentTimeMillis() / 1000 - 1;

    /// The exit code of a program that `SIGTERM` has ended.
    private static final int SIGTERM_EXIT_CODE = 143;

    private final Platform platform;
    private final String host;

    /// The most frequent platform calls, allocated once: until C2 compiles the caller, creating a
    /// capturing lambda costs more than reading the clock.
    private final Supplier<Long> monotonicClock;

    private final Supplier<Long> wallClock;
    private final Supplier<Void> clockReadCharge;

    private final MonitorWaiters monitorWaiters = new MonitorWaiters();

    @SuppressWarnings("PMD.AvoidThreadGroup") // The JDK has every thread in one.
    private final ThreadGroup group = new ThreadGroup("main");

    private final Descriptors descriptors = new Descriptors();
    private final WeaklyReachable weaklyReachable = new WeaklyReachable();
    private final SharedMonitors sharedMonitors = new SharedMonitors();
    private final StuckThreads stuckThreadFinder = new StuckThreads();
    private final WaitGraph waitGraph = new WaitGraph();
    private final ProgramFailures failures = new ProgramFailures();
    private final Limitations limitations = new Limitations(this);
    private final ProcessDisk disk;
    private final HostFileSystem fileSystem;
    private final Output out = new Output(this, false);
    private final Output err = new Output(this, true);
    private final Object[] staticFieldCopies = Own.allocateSlots();
    private final ClassLoader loader;
    private final HashCodes.Generator hashCodes;
    private final Map<String, Integer> hiddenClassCounts = new HashMap<>();
    private final Map<Long, Thread> liveThreads = new TreeMap<>();
    private final long startNanos;
    private final long pid;
    private final PreemptiveScheduler scheduler;
    InputStream in = InputStream.nullInputStream();
    private int poolCount;
    private int threads;
    private int threadNameCount;
    private int nonDaemonThreads;
    private int startedThreadCount;
    private int peakThreadCount;
    private int exitStatus;
    private boolean isExiting;
    private boolean hasTerminated;
    private boolean isReleasingMemory;

    /// How long the yielding thread pauses, in nanoseconds; 0 if no thread is yielding.
    private long pendingPauseNanos;

    private boolean isPreemptionForced;

    static {
        if (!HashCodes.isHeaderLayoutKnown() || !MonitorOwners.isOwnerOffsetKnown()) {
            throw new IllegalStateException(
                    "programs cannot run in virtual time on this JVM, because its object headers"
                            + " differ from those of JDK 25.0.3");
        }
        HashCodes.fix(Runtime.getRuntime(), 3);
        if (Debugging.IS_ON) {
            DebuggerHashCodes.keepAssignedCodesVisible();
        }
        Initialising.markProgramStarted();
        GuestJvmHooks.jvm = ProgramThreads::jvm;
        GuestJvmHooks.end = SimulatedJvm::endAll;
        GuestJvmHooks.threadStacks = SimulatedJvm::threadStacks;
        GuestJvmHooks.findLargestRetainer =
                () -> RetainedHeapFinder.findLargestRetainer(ALL_PROCESSES, lastActiveHost);
    }

    private SimulatedJvm(Platform platform, ClassLoader loader) {
        super(1);
        this.platform = platform;
        this.host = platform.hostName();
        this.monotonicClock = platform::nanoTime;
        this.wallClock = platform::epochNanos;
        this.clockReadCharge =
                () -> {
                    platform.chargeCpuTime(Clocks.CLOCK_READ_NANOS);
                    return null;
                };
        this.loader = loader;
        this.disk = platform.disk() == null ? null : new ProcessDisk(platform.disk());
        this.fileSystem = platform.fileSystem() == null ? null : outside(platform.fileSystem());
        this.startNanos = platform.nanoTime();
        this.pid = 1000 + (platform.randomLong() >>> 1) % 30_000;
        this.hashCodes = new HashCodes.Generator(platform.randomLong());
        HashCodes.fix(group, 2);
        this.scheduler = PreemptiveScheduler.chooseBySeed(this);
    }

    /// Called by [GuestJvm#start].
    public static GuestJvm start(Platform platform, ClassLoader loader, Runnable main) {
        var jvm = new SimulatedJvm(platform, loader);
        release();
        ALL_PROCESSES.add(jvm);
        var thread = new ProgramThread(jvm, JmxAgent.before(main, platform), "main");
        thread.setContextClassLoader(loader);
        thread.start();
        return jvm;
    }

    /// Called by [GuestJvm#endAll].
    private static void endAll() {
        ALL_PROCESSES.forEach(jvm -> jvm.hasTerminated = true);
        release();
        ALL_PROCESSES.forEach(jvm -> AbandonedThreads.empty(jvm.threads()));
        ALL_PROCESSES.clear();
        PINNED_WAITS.clear();
        ClassInitialisers.forgetKilledWaiters();
        ProgramThreads.clearRunningThread();
        PreemptionPoints.dropDeferredPreemption();
        ProgramManagement.clearFlightRecorderBean();
    }

    /// Called by [GuestJvm#threadStacks].
    private static List<ThreadStack> threadStacks() {
        return ALL_PROCESSES.stream()
                .filter(jvm -> !jvm.hasTerminated)
                .flatMap(jvm -> ThreadStacks.of(jvm.host, jvm.waitGraph.threads()).stream())
                .toList();
    }

    /// Frees the memory of terminated programs.
    private static void release() {
        ALL_PROCESSES.removeIf(jvm -> jvm.hasTerminated && jvm.releaseThreads());
        BeanListeners.release();
        NativeProcess.release();
    }

    private boolean releaseThreads() {
        isReleasingMemory = true;
        boolean isAll = AbandonedThreads.release(threads());
        isReleasingMemory = false;
        return isAll;
    }

    @Override
    public Platform platform() {
        return platform;
    }

    @Override
    public <T> T outside(Supplier<T> task) {
        return ProgramThreads.outside(task);
    }

    @Override
    public Object copy(Object what, ClassLoader loader) {
        return new CrossLoaderCopier(loader).copyOf(what);
    }

    public String host() {
        return host;
    }

    /// The root thread group of the process.
    public ThreadGroup group() {
        return group;
    }

    /// Returns a new thread id, unique in the JVM.
    public long nextThreadId() {
        return threadIdPrefix | ++threads;
    }

    /// Whether a thread id came from [#nextThreadId], of any process.
    public static boolean isProgramThreadId(long id) {
        return id >>> Integer.SIZE != 0;
    }

    /// Returns the next default thread name.
    public String nextThreadName() {
        return "Thread-" + threadNameCount++;
    }

    /// Returns the number of the next thread pool.
    public int nextPoolNumber() {
        return poolCount++;
    }

    /// The private copies of [static JDK fields][Own].
    Object[] staticFieldCopies() {
        return staticFieldCopies;
    }

    /// The application class loader.
    public ClassLoader loader() {
        return loader;
    }

    /// Returns 64 seeded random bits.
    public long randomLong() {
        return ProgramThreads.outside(platform::randomLong);
    }

    /// Returns the initial system properties.
    ///
    /// @param ofJvm the properties of the real JVM
    Properties initialProperties(Properties ofJvm) {
        var all = new Properties();
        ofJvm.stringPropertyNames().stream()
                .filter(name -> INHERITED_PROPERTIES.matcher(name).matches())
                .forEach(name -> all.setProperty(name, ofJvm.getProperty(name)));
        var home = fileSystem == null ? ofJvm.getProperty("java.home") : HostFileSystem.JAVA_HOME;
        all.setProperty("java.home", home);
        all.setProperty("sun.boot.library.path", home + "/lib");
        all.setProperty("sun.java.launcher", "SUN_STANDARD");
        all.setProperty("sun.management.compiler", "HotSpot 64-Bit Tiered Compilers");
        all.setProperty("java.vm.info", "mixed mode");
        all.setProperty("jdk.debug", "release");
        all.setProperty("java.io.tmpdir", "/tmp");
        all.setProperty("java.library.path", "/usr/lib");
        all.setProperty("os.version", "6.12");
        all.setProperty("user.country", "US");
        all.setProperty("user.dir", "/");
        all.setProperty("user.home", "/");
        all.setProperty("user.language", "en");
        all.setProperty("user.name", "user");
        all.setProperty("user.timezone", "UTC");
        all.putAll(platform.properties());
        return all;
    }

    Map<String, String> environment() {
        return platform.environment();
    }

    /// Wraps a [HostFileSystem] so that program threads can call it.
    private static HostFileSystem outside(HostFileSystem folder) {
        return new HostFileSystem() {
            @Override
            public String real(String name) {
                return ProgramThreads.outside(() -> folder.real(name));
            }

            @Override
            public String entry(String name) {
                return ProgramThreads.outside(() -> folder.entry(name));
            }

            @Override
            public void beforeSymlinkCreation() {
                folder.beforeSymlinkCreation();
            }

            @Override
            public String visiblePath(String real) {
                return folder.visiblePath(real);
            }

            @Override
            public boolean isModifiable(String real) {
                return folder.isModifiable(real);
            }
        };
    }

    /// The simulated disk of the host; null if file operations are not reported to one.
    public ProcessDisk disk() {
        return disk;
    }

    /// The private file system root; null if the process sees the real machine's files.
    public HostFileSystem fileSystem() {
        return fileSystem;
    }

    /// Reads the host's monotonic clock.
    long nanoTime() {
        return ProgramThreads.outside(monotonicClock);
    }

    /// Whether a file timestamp must have come from the real machine's clock.
    ///
    /// @param time in seconds since 1970
    public boolean isRealTimestamp(long time) {
        return time - ProgramProcess.startDateOffsetSeconds() >= REAL_START_SECONDS;
    }

    /// The uptime of the process by its host's clock, in nanoseconds.
    public long uptimeNanos() {
        return nanoTime() - startNanos;
    }

    /// The simulated process id.
    public long pid() {
        return pid;
    }

    /// Reads the host's wall clock, in nanoseconds since 1970.
    public long epochNanos() {
        return ProgramThreads.outside(wallClock);
    }

    /// Charges the CPU time of one clock read.
    void read() {
        ProgramThreads.outside(clockReadCharge);
    }

    /// Charges CPU time for the calling thread.
    void chargeCpuTime(long nanos) {
        ProgramThreads.outside(() -> {
            platform.chargeCpuTime(nanos);
            return null;
        });
    }

    /// Writes to standard output or standard error.
    public void print(byte[] text, boolean isError) {
        ProgramThreads.outside(() -> {
            platform.print(text, isError);
            return null;
        });
    }

    /// Whether a path is the output file of the Antithesis SDK.
    public boolean isAntithesisOutput(String path) {
        return path.equals(
                environment()
                        .getOrDefault(
                                Platform.ANTITHESIS_OUTPUT_VARIABLE,
                                Platform.ANTITHESIS_OUTPUT_DEVICE));
    }

    /// Writes to the output of the Antithesis SDK.
    public void writeSdkOutput(byte[] text) {
        ProgramThreads.outside(() -> {
            platform.writeSdkOutput(text);
            return null;
        });
    }

    Output out() {
        return out;
    }

    Output err() {
        return err;
    }

    /// Pauses the calling thread for some virtual time, unless it is pinned.
    ///
    /// @param isAskedFor whether the thread yields voluntarily
    /// @return whether the thread paused
    @SuppressWarnings("PMD.UnusedAssignment") // The JDK calls `execute` in between.
    boolean pauseCurrentThread(long nanos, boolean isAskedFor) {
        isPreemptionForced = !isAskedFor;
        pendingPauseNanos = nanos;
        Thread.yield();
        boolean hasPaused = pendingPauseNanos == 0;
        pendingPauseNanos = 0;
        return hasPaused;
    }

    /// The scheduler for `preemptEvery`; null without it.
    PreemptiveScheduler scheduler() {
        return scheduler;
    }

    /// A thread has terminated, and will not submit this step again.
    public void onStepTerminated(Runnable step) {
        if (scheduler != null) {
            scheduler.onTerminated(step);
        }
    }

    /// Whether the running thread is being preempted, as opposed to yielding voluntarily.
    public boolean isPreempting() {
        return isPreemptionForced && pendingPauseNanos > 0;
    }

    HashCodes.Generator hashCodes() {
        return hashCodes;
    }

    /// Returns the next sequence number for hidden classes with this name.
    public int nextHiddenClassNumber(String name) {
        int count = hiddenClassCounts.getOrDefault(name, 0);
        hiddenClassCounts.put(name, count + 1);
        return count;
    }

    @Override
    public void execute(Runnable step) {
        if (isReleasingMemory) {
            step.run();
            return;
        }
        long nanos = pendingPauseNanos;
        pendingPauseNanos = 0;
        ProgramThreads.outside(() -> {
            if (scheduler != null && nanos > 0) {
                scheduler.onPaused(step, nanos);
            } else if (scheduler != null) {
                scheduler.onRunnable(step);
            } else if (nanos > 0) {
                platform.after(nanos, new Stretch(step, TimeSlice.lastBlockedAt()));
            } else {
                platform.scheduleRunnable(new Stretch(step, platform.nanoTime()));
            }
            return null;
        });
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return new Alarm(
                ProgramThreads.outside(
                        () -> platform.after(unit.toNanos(delay), new Stretch(task, 0))));
    }

    /// Wraps a step in an event of this process.
    ///
    /// @param since when the thread last blocked
    Platform.Step wrapStep(Runnable step, long since) {
        return new Stretch(step, since);
    }

    /// The simulation event that runs one thread until it next blocks or yields.
    private final class Stretch implements Platform.Step {
        private final Runnable step;
        private final long lastBlockedAt;

        /// @param lastBlockedAt when the thread last blocked
        Stretch(Runnable step, long lastBlockedAt) {
            this.step = step;
            this.lastBlockedAt = lastBlockedAt;
        }

        @Override
        public void run() {
            if (!hasTerminated && !GuestJvmHooks.isFrozen) {
                lastActiveHost = host;
                TimeSlice.begin(lastBlockedAt);
                PreemptionPoints.dropDeferredPreemption();
                if (scheduler != null) {
                    scheduler.onContextSwitch();
                }
                step.run();
                monitorWaiters.unblockWaiters();
            }
        }

        @Override
        public String explainStall(Platform.Stall stall) {
            // A thread at a breakpoint looks like one that is stuck.
            return Debugging.IS_ON ? null : ProgramThreads.explainStall(stall);
        }
    }

    /// Blocks a pinned thread together with its carrier, while the simulation continues.
    ///
    /// @param nanos the timeout; 0 for none
    public void waitPinned(Thread thread, long nanos) {
        ProgramThreads.outside(() -> {
            var carrier = Thread.currentThread();
            var staying = new Staying(thread, platform.beginPinnedWait());
            PINNED_WAITS.put(carrier, staying);
            if (nanos > 0) {
                schedule(() -> endPinnedWait(carrier, staying), nanos, TimeUnit.NANOSECONDS);
            }
            monitorWaiters
                    .unblockWaiters(); // This step reaches its own handOver only after the wait.
            ClassInitialisers.adjustPinnedWaiterCount(1);
            staying.pinnedWait.await();
            ClassInitialisers.adjustPinnedWaiterCount(-1);
            if (hasTerminated) {
                platform.beginPinnedWait()
                        .await(); // The process has ended meanwhile; nothing ends this wait.
            }
            return null;
        });
    }

    private static void endPinnedWait(Thread carrier, Staying staying) {
        if (PINNED_WAITS.remove(carrier, staying)) {
            staying.pinnedWait.end();
        }
    }

    /// Resumes the thread that waits in [#waitPinned] on a carrier.
    ///
    /// @return whether such a thread existed
    public static boolean endPinnedWait(Thread carrier) {
        var staying = PINNED_WAITS.get(carrier);
        if (staying == null) {
            return false;
        }
        ProgramThreads.outside(() -> {
            endPinnedWait(carrier, staying);
            return null;
        });
        return true;
    }

    /// The threads that wait in [#waitPinned].
    public static Stream<Thread> pinnedWaiters() {
        return PINNED_WAITS.values().stream().map(Staying::thread);
    }

    /// The open sockets, selectors and pipes.
    public Descriptors descriptors() {
        return descriptors;
    }

    /// The objects that only weak references reach.
    public WeaklyReachable weaklyReachable() {
        return weaklyReachable;
    }

    SharedMonitors sharedMonitors() {
        return sharedMonitors;
    }

    /// The threads, and what each waits for.
    public WaitGraph waitGraph() {
        return waitGraph;
    }

    /// The uncaught exceptions and failed assertions.
    public ProgramFailures failures() {
        return failures;
    }

    /// The requests that were refused with an exception.
    public Limitations limitations() {
        return limitations;
    }

    /// The threads that wait for a monitor.
    public MonitorWaiters monitorWaiters() {
        return monitorWaiters;
    }

    /// The live threads, ordered by id.
    public Thread[] threads() {
        return liveThreads.values().toArray(Thread[]::new);
    }

    /// Registers a started thread. The process lives as long as it has a non-daemon thread.
    public void onThreadStarted(Thread thread) {
        liveThreads.put(thread.threadId(), thread);
        nonDaemonThreads += thread.isDaemon() ? 0 : 1;
        startedThreadCount++;
        peakThreadCount = Math.max(peakThreadCount, liveThreads.size());
    }

    public int startedThreadCount() {
        return startedThreadCount;
    }

    public int peakThreadCount() {
        return peakThreadCount;
    }

    public void resetPeakThreads() {
        peakThreadCount = liveThreads.size();
    }

    /// Unregisters a terminated thread, and exits after the last non-daemon thread.
    public void onThreadTerminated(Thread thread) {
        liveThreads.remove(thread.threadId());
        if (!thread.isDaemon() && --nonDaemonThreads == 0) {
            exit(exitStatus);
        }
    }

    /// Records that the main thread ended with an exception.
    public void onMainThreadFailed() {
        exitStatus = 1;
    }

    /// Runs the shutdown hooks and ends the process, unless it is already exiting.
    public void exit(int status) {
        if (!isExiting) {
            isExiting = true;
            ProgramRuntime.runShutdownHooks();
            end(status);
        }
    }

    /// Halts the process without running shutdown hooks.
    public void end(int status) {
        if (!hasTerminated) {
            if (status != 0 && status != SIGTERM_EXIT_CODE) {
                limitations.onErrorExit();
            }
            hasTerminated = true;
            descriptors.closeAll();
            ProgramThreads.outside(() -> {
                platform.onExit(status);
                return null;
            });
        }
    }

    /// Aborts the run. Never returns.
    ///
    /// @param why a human-readable reason
    void abortRun(String why) {
        hasTerminated = true;
        ProgramThreads.outside(() -> {
            platform.abortRun(why);
            return null;
        });
        while (true) {
            LockSupport.park();
        }
    }

    @Override
    public void sendSigterm() {
        new ProgramThread(this, () -> exit(SIGTERM_EXIT_CODE), "SIGTERM handler").start();
    }

    @Override
    public void kill() {
        hasTerminated = true;
        descriptors.closeAll();
        ClassPaths.close(loader);
        waitGraph.threads().forEach(ProgramThreadNames::labelForDebugger);
    }

    @Override
    public boolean endAndResetLoader() {
        hasTerminated = true;
        releaseThreads();
        return ReusedLoader.reset(loader, waitGraph.threads());
    }

    @Override
    public SortedMap<String, String> stuckThreads() {
        return stuckThreadFinder.find(threads());
    }

    @Override
    public List<Deadlock> newDeadlocks() {
        return waitGraph.newDeadlocks();
    }

    @Override
    public Optional<String> describeHang() {
        return waitGraph.describeHang();
    }

    @Override
    public boolean hasTerminated() {
        return hasTerminated;
    }

    /// The handle with which the JDK cancels a scheduled task.
    private record Alarm(Runnable cancel) implements ScheduledFuture<Object> {

        @Override
        public boolean cancel(boolean interrupt) {
            cancel.run();
            return true;
        }

        @Override
        public boolean isCancelled() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isDone() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Object get() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Object get(long time, TimeUnit unit) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long getDelay(TimeUnit unit) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int compareTo(Delayed other) {
            throw new UnsupportedOperationException();
        }
    }
}
