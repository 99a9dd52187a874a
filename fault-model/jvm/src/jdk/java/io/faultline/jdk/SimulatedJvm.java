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

    private static final AtomicLong NUMBERS = new AtomicLong();

    /// The carrier threads that are blocked by a pinned program thread.
    private static final Map<Thread, Staying> STAYING = new ConcurrentHashMap<>();

    /// The processes of the current run, except terminated ones whose memory has been released.
    private static final List<SimulatedJvm> ALL = new ArrayList<>();

    /// The name of the host on which a thread ran last.
    private static String lastRun;

    /// A program thread that waits while pinned to its carrier.
    private record Staying(Thread thread, Platform.Stay stay) {}

    /// The high bits of thread ids. The JVM identifies monitor owners by id, so ids must be unique
    /// across programs.
    private final long number = NUMBERS.incrementAndGet() << Integer.SIZE;

    /// The system properties that are copied from the real JVM, since they do not vary among runs.
    private static final Pattern COMMON =
            Pattern.compile(
                    "java\\.(class\\.version|(runtime|specification|vendor|version)(\\..*)?)"
                        + "|java\\.vm\\.(name|vendor|version|specification\\..*)"
                        + "|(file|line|path)\\.separator|(file|native|std(err|in|out))\\.encoding"
                        + "|os\\.(arch|name)|sun\\.(arch|cpu|io|jnu)\\..*");

    /// The real wall-clock time at which the first program started in this JVM, in seconds.
    private static final long BEGAN = System.currentTimeMillis() / 1000 - 1;

    /// The exit code of a program that `SIGTERM` has ended.
    private static final int TERMINATED = 143;

    private final Platform platform;
    private final String host;

    /// The most frequent platform calls, allocated once: until C2 compiles the caller, creating a
    /// capturing lambda costs more than reading the clock.
    private final Supplier<Long> counted;

    private final Supplier<Long> shown;
    private final Supplier<Void> reading;

    private final MonitorWaiters waiting = new MonitorWaiters();

    @SuppressWarnings("PMD.AvoidThreadGroup") // The JDK has every thread in one.
    private final ThreadGroup group = new ThreadGroup("main");

    private final Descriptors descriptors = new Descriptors();
    private final WeaklyReachable weaklyReachable = new WeaklyReachable();
    private final SharedMonitors sharedMonitors = new SharedMonitors();
    private final StuckThreads stuck = new StuckThreads();
    private final WaitGraph waitGraph = new WaitGraph();
    private final ProgramFailures failures = new ProgramFailures();
    private final Limitations limitations = new Limitations(this);
    private final ProcessDisk disk;
    private final HostFileSystem folder;
    private final Output out = new Output(this, false);
    private final Output err = new Output(this, true);
    private final Object[] fields = Own.fields();
    private final ClassLoader loader;
    private final HashCodes.Generator hashCodes;
    private final Map<String, Integer> hidden = new HashMap<>();
    private final Map<Long, Thread> living = new TreeMap<>();
    private final long born;
    private final long pid;
    private final PreemptiveScheduler scheduler;
    InputStream in = InputStream.nullInputStream();
    private int pools;
    private int threads;
    private int names;
    private int working;
    private int startedThreads;
    private int peakThreads;
    private int status;
    private boolean isEnding;
    private boolean isOver;
    private boolean isReleasing;

    /// How long the yielding thread pauses, in nanoseconds; 0 if no thread is yielding.
    private long interruption;

    private boolean isForced;

    static {
        if (!HashCodes.areKnown() || !MonitorOwners.areKnown()) {
            throw new IllegalStateException(
                    "programs cannot run in virtual time on this JVM, because its object headers"
                            + " differ from those of JDK 25.0.3");
        }
        HashCodes.fix(Runtime.getRuntime(), 3);
        if (Debugging.IS_ON) {
            DebuggerHashCodes.keepAll();
        }
        Initialising.beginWithPrograms();
        GuestJvmHooks.jvm = ProgramThreads::jvm;
        GuestJvmHooks.end = SimulatedJvm::endAll;
        GuestJvmHooks.stacks = SimulatedJvm::threadStacks;
        GuestJvmHooks.dissect = () -> RetainedHeapFinder.largest(ALL, lastRun);
    }

    private SimulatedJvm(Platform platform, ClassLoader loader) {
        super(1);
        this.platform = platform;
        this.host = platform.hostName();
        this.counted = platform::nanoTime;
        this.shown = platform::epochNanos;
        this.reading =
                () -> {
                    platform.work(Clocks.READING);
                    return null;
                };
        this.loader = loader;
        this.disk = platform.disk() == null ? null : new ProcessDisk(platform.disk());
        this.folder = platform.folder() == null ? null : outside(platform.folder());
        this.born = platform.nanoTime();
        this.pid = 1000 + (platform.chance() >>> 1) % 30_000;
        this.hashCodes = new HashCodes.Generator(platform.chance());
        HashCodes.fix(group, 2);
        this.scheduler = PreemptiveScheduler.choose(this);
    }

    /// Called by [GuestJvm#start].
    public static GuestJvm start(Platform platform, ClassLoader loader, Runnable main) {
        var jvm = new SimulatedJvm(platform, loader);
        release();
        ALL.add(jvm);
        var thread = new ProgramThread(jvm, JmxAgent.before(main, platform), "main");
        thread.setContextClassLoader(loader);
        thread.start();
        return jvm;
    }

    /// Called by [GuestJvm#endAll].
    private static void endAll() {
        ALL.forEach(jvm -> jvm.isOver = true);
        release();
        ALL.forEach(jvm -> AbandonedThreads.empty(jvm.threads()));
        ALL.clear();
        STAYING.clear();
        ClassInitialisers.reset();
        ProgramThreads.forget();
        PreemptionPoints.reset();
        ProgramManagement.forget();
    }

    /// Called by [GuestJvm#threadStacks].
    private static List<ThreadStack> threadStacks() {
        return ALL.stream()
                .filter(jvm -> !jvm.isOver)
                .flatMap(jvm -> ThreadStacks.of(jvm.host, jvm.waitGraph.threads()).stream())
                .toList();
    }

    /// Frees the memory of terminated programs.
    private static void release() {
        ALL.removeIf(jvm -> jvm.isOver && jvm.letsGo());
        BeanListeners.release();
        NativeProcess.release();
    }

    private boolean letsGo() {
        isReleasing = true;
        boolean isAll = AbandonedThreads.release(threads());
        isReleasing = false;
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
        return new CrossLoaderCopier(loader).of(what);
    }

    public String host() {
        return host;
    }

    /// The root thread group of the process.
    public ThreadGroup group() {
        return group;
    }

    /// Returns a new thread id, unique in the JVM.
    public long nextThread() {
        return number | ++threads;
    }

    /// Whether a thread id came from [#nextThread], of any process.
    public static boolean isProgramThreadId(long id) {
        return id >>> Integer.SIZE != 0;
    }

    /// Returns the next default thread name.
    public String nextThreadName() {
        return "Thread-" + names++;
    }

    /// Returns the number of the next thread pool.
    public int nextPool() {
        return pools++;
    }

    /// The private copies of [static JDK fields][Own].
    Object[] fields() {
        return fields;
    }

    /// The application class loader.
    public ClassLoader loader() {
        return loader;
    }

    /// Returns 64 seeded random bits.
    public long chance() {
        return ProgramThreads.outside(platform::chance);
    }

    /// Returns the initial system properties.
    ///
    /// @param ofJvm the properties of the real JVM
    Properties properties(Properties ofJvm) {
        var all = new Properties();
        ofJvm.stringPropertyNames().stream()
                .filter(name -> COMMON.matcher(name).matches())
                .forEach(name -> all.setProperty(name, ofJvm.getProperty(name)));
        var home = folder == null ? ofJvm.getProperty("java.home") : HostFileSystem.JAVA_HOME;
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
            public void expectLinks() {
                folder.expectLinks();
            }

            @Override
            public String seen(String real) {
                return folder.seen(real);
            }

            @Override
            public boolean isOwn(String real) {
                return folder.isOwn(real);
            }
        };
    }

    /// The simulated disk of the host; null if file operations are not reported to one.
    public ProcessDisk disk() {
        return disk;
    }

    /// The private file system root; null if the process sees the real machine's files.
    public HostFileSystem folder() {
        return folder;
    }

    /// Reads the host's monotonic clock.
    long nanoTime() {
        return ProgramThreads.outside(counted);
    }

    /// Whether a file timestamp must have come from the real machine's clock.
    ///
    /// @param time in seconds since 1970
    public boolean isReal(long time) {
        return time - ProgramProcess.startDateOffset() >= BEGAN;
    }

    /// The uptime of the process by its host's clock, in nanoseconds.
    public long age() {
        return nanoTime() - born;
    }

    /// The simulated process id.
    public long pid() {
        return pid;
    }

    /// Reads the host's wall clock, in nanoseconds since 1970.
    public long epochNanos() {
        return ProgramThreads.outside(shown);
    }

    /// Charges the CPU time of one clock read.
    void read() {
        ProgramThreads.outside(reading);
    }

    /// Charges CPU time for the calling thread.
    void work(long nanos) {
        ProgramThreads.outside(() -> {
            platform.work(nanos);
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
    public boolean isSdkOutput(String path) {
        return path.equals(environment().getOrDefault(Platform.SDK_VARIABLE, Platform.SDK_DEVICE));
    }

    /// Writes to the output of the Antithesis SDK.
    public void sdkOutput(byte[] text) {
        ProgramThreads.outside(() -> {
            platform.sdkOutput(text);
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
    boolean interrupt(long nanos, boolean isAskedFor) {
        isForced = !isAskedFor;
        interruption = nanos;
        Thread.yield();
        boolean hasPaused = interruption == 0;
        interruption = 0;
        return hasPaused;
    }

    /// The scheduler for `preemptEvery`; null without it.
    PreemptiveScheduler scheduler() {
        return scheduler;
    }

    /// A thread has terminated, and will not submit this step again.
    public void forget(Runnable step) {
        if (scheduler != null) {
            scheduler.ended(step);
        }
    }

    /// Whether the running thread is being preempted, as opposed to yielding voluntarily.
    public boolean isForcing() {
        return isForced && interruption > 0;
    }

    HashCodes.Generator hashCodes() {
        return hashCodes;
    }

    /// Returns the next sequence number for hidden classes with this name.
    public int nextHidden(String name) {
        int count = hidden.getOrDefault(name, 0);
        hidden.put(name, count + 1);
        return count;
    }

    @Override
    public void execute(Runnable step) {
        if (isReleasing) {
            step.run();
            return;
        }
        long nanos = interruption;
        interruption = 0;
        ProgramThreads.outside(() -> {
            if (scheduler != null && nanos > 0) {
                scheduler.paused(step, nanos);
            } else if (scheduler != null) {
                scheduler.ready(step);
            } else if (nanos > 0) {
                platform.after(nanos, new Stretch(step, TimeSlice.begun()));
            } else {
                platform.ready(new Stretch(step, platform.nanoTime()));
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
    Platform.Step stretch(Runnable step, long since) {
        return new Stretch(step, since);
    }

    /// The simulation event that runs one thread until it next blocks or yields.
    private final class Stretch implements Platform.Step {
        private final Runnable step;
        private final long since;

        /// @param since when the thread last blocked
        Stretch(Runnable step, long since) {
            this.step = step;
            this.since = since;
        }

        @Override
        public void run() {
            if (!isOver && !GuestJvmHooks.isFrozen) {
                lastRun = host;
                TimeSlice.begin(since);
                PreemptionPoints.reset();
                if (scheduler != null) {
                    scheduler.switched();
                }
                step.run();
                waiting.handOver();
            }
        }

        @Override
        public String obstacle(Platform.Stall stall) {
            // A thread at a breakpoint looks like one that is stuck.
            return Debugging.IS_ON ? null : ProgramThreads.obstacle(stall);
        }
    }

    /// Blocks a pinned thread together with its carrier, while the simulation continues.
    ///
    /// @param nanos the timeout; 0 for none
    public void stay(Thread thread, long nanos) {
        ProgramThreads.outside(() -> {
            var carrier = Thread.currentThread();
            var staying = new Staying(thread, platform.stay());
            STAYING.put(carrier, staying);
            if (nanos > 0) {
                schedule(() -> leave(carrier, staying), nanos, TimeUnit.NANOSECONDS);
            }
            waiting.handOver(); // This step reaches its own handOver only after the wait.
            ClassInitialisers.countSuspended(1);
            staying.stay.await();
            ClassInitialisers.countSuspended(-1);
            if (isOver) {
                platform.stay().await(); // The process has ended meanwhile; nothing ends this wait.
            }
            return null;
        });
    }

    private static void leave(Thread carrier, Staying staying) {
        if (STAYING.remove(carrier, staying)) {
            staying.stay.end();
        }
    }

    /// Resumes the thread that waits in [#stay] on a carrier.
    ///
    /// @return whether such a thread existed
    public static boolean leave(Thread carrier) {
        var staying = STAYING.get(carrier);
        if (staying == null) {
            return false;
        }
        ProgramThreads.outside(() -> {
            leave(carrier, staying);
            return null;
        });
        return true;
    }

    /// The threads that wait in [#stay].
    public static Stream<Thread> staying() {
        return STAYING.values().stream().map(Staying::thread);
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
    public MonitorWaiters waiting() {
        return waiting;
    }

    /// The live threads, ordered by id.
    public Thread[] threads() {
        return living.values().toArray(Thread[]::new);
    }

    /// Registers a started thread. The process lives as long as it has a non-daemon thread.
    public void began(Thread thread) {
        living.put(thread.threadId(), thread);
        working += thread.isDaemon() ? 0 : 1;
        startedThreads++;
        peakThreads = Math.max(peakThreads, living.size());
    }

    public int startedThreads() {
        return startedThreads;
    }

    public int peakThreads() {
        return peakThreads;
    }

    public void resetPeakThreads() {
        peakThreads = living.size();
    }

    /// Unregisters a terminated thread, and exits after the last non-daemon thread.
    public void ended(Thread thread) {
        living.remove(thread.threadId());
        if (!thread.isDaemon() && --working == 0) {
            exit(status);
        }
    }

    /// Records that the main thread ended with an exception.
    public void failed() {
        status = 1;
    }

    /// Runs the shutdown hooks and ends the process, unless it is already exiting.
    public void exit(int status) {
        if (!isEnding) {
            isEnding = true;
            ProgramRuntime.runHooks();
            end(status);
        }
    }

    /// Halts the process without running shutdown hooks.
    public void end(int status) {
        if (!isOver) {
            if (status != 0 && status != TERMINATED) {
                limitations.exitsWithError();
            }
            isOver = true;
            descriptors.closeAll();
            ProgramThreads.outside(() -> {
                platform.ended(status);
                return null;
            });
        }
    }

    /// Aborts the run. Never returns.
    ///
    /// @param why a human-readable reason
    void refuse(String why) {
        isOver = true;
        ProgramThreads.outside(() -> {
            platform.refuse(why);
            return null;
        });
        while (true) {
            LockSupport.park();
        }
    }

    @Override
    public void terminate() {
        new ProgramThread(this, () -> exit(TERMINATED), "SIGTERM handler").start();
    }

    @Override
    public void kill() {
        isOver = true;
        descriptors.closeAll();
        ClassPaths.close(loader);
        waitGraph.threads().forEach(ProgramThreadNames::label);
    }

    @Override
    public boolean resetLoader() {
        isOver = true;
        letsGo();
        return ReusedLoader.reset(loader, waitGraph.threads());
    }

    @Override
    public SortedMap<String, String> stuckThreads() {
        return stuck.find(threads());
    }

    @Override
    public List<Deadlock> newDeadlocks() {
        return waitGraph.newDeadlocks();
    }

    @Override
    public Optional<String> hang() {
        return waitGraph.hang();
    }

    @Override
    public boolean isOver() {
        return isOver;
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
