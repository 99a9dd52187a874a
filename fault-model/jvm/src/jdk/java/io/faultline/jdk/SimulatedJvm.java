package io.faultline.jdk;

import io.faultline.jdk.natives.NativeProcess;

import jdk.internal.vm.ThreadStacks;

import sun.nio.ch.Descriptors;
import sun.nio.ch.OwnDisk;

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

/// A program and its threads.
///
/// The JDK asks the scheduler of a virtual thread to run it, at once or later, and has it take over
/// the scheduler of the thread that starts it. So this is the scheduler of all threads of the
/// program, and passes on to the run what the JDK asks for.
public final class SimulatedJvm extends ForkJoinPool implements GuestJvm {

    private static final AtomicLong NUMBERS = new AtomicLong();

    /// The threads of the operating system that programs keep.
    private static final Map<Thread, Staying> STAYING = new ConcurrentHashMap<>();

    /// The programs of the run, but for those that are over and have left nothing behind.
    private static final List<SimulatedJvm> ALL = new ArrayList<>();

    /// The name of the machine on which a thread ran last.
    private static String lastRun;

    /// A thread of a program that waits on one of them.
    private record Staying(Thread thread, Platform.Stay stay) {}

    /// The JVM tells by the numbers of threads who owns a monitor, so they differ in all programs.
    private final long number = NUMBERS.incrementAndGet() << Integer.SIZE;

    /// Properties that say the same on every machine and in every run.
    private static final Pattern COMMON =
            Pattern.compile(
                    "java\\.(class\\.version|(runtime|specification|vendor|version)(\\..*)?)"
                        + "|java\\.vm\\.(name|vendor|version|specification\\..*)"
                        + "|(file|line|path)\\.separator|(file|native|std(err|in|out))\\.encoding"
                        + "|os\\.(arch|name)|sun\\.(arch|cpu|io|jnu)\\..*");

    /// When programs began to run in this JVM, by the clock of the real machine, in seconds.
    private static final long BEGAN = System.currentTimeMillis() / 1000 - 1;

    /// The exit code of a program that `SIGTERM` has ended.
    private static final int TERMINATED = 143;

    private final Platform platform;
    private final String host;

    /// What programs ask for most often. Made once: until the JVM compiles a second time, a lambda
    /// that keeps something costs more than the clock.
    private final Supplier<Long> counted;

    private final Supplier<Long> shown;
    private final Supplier<Void> reading;

    private final ProgramThreads.Waiting waiting = new ProgramThreads.Waiting();

    @SuppressWarnings("PMD.AvoidThreadGroup") // The JDK has every thread in one.
    private final ThreadGroup group = new ThreadGroup("main");

    private final Descriptors descriptors = new Descriptors();
    private final WeaklyReachable weaklyReachable = new WeaklyReachable();
    private final SharedMonitors sharedMonitors = new SharedMonitors();
    private final StuckThreads stuck = new StuckThreads();
    private final WaitGraph waitGraph = new WaitGraph();
    private final ProgramFailures failures = new ProgramFailures();
    private final Limitations limitations = new Limitations(this);
    private final OwnDisk disk;
    private final Folder folder;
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

    /// For how long the thread that gives way now does so; 0 if none does.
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
        Current.jvm = ProgramThreads::jvm;
        Current.end = SimulatedJvm::endAll;
        Current.stacks = SimulatedJvm::threadStacks;
        Current.dissect = () -> HeapShares.largest(ALL, lastRun);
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
        this.disk = platform.disk() == null ? null : new OwnDisk(platform.disk());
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
        ALL.forEach(jvm -> LeftThreads.empty(jvm.threads()));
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

    /// Frees the memory of programs that are over.
    private static void release() {
        ALL.removeIf(jvm -> jvm.isOver && jvm.letsGo());
        BeanListeners.release();
        NativeProcess.release();
    }

    private boolean letsGo() {
        isReleasing = true;
        boolean isAll = LeftThreads.release(threads());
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
        return new Copying(loader).of(what);
    }

    /// The name of its host.
    public String host() {
        return host;
    }

    /// That of its threads.
    public ThreadGroup group() {
        return group;
    }

    /// A number for a thread that no other has.
    public long nextThread() {
        return number | ++threads;
    }

    /// The name of a thread that was given none.
    public String nextThreadName() {
        return "Thread-" + names++;
    }

    /// The number of a new pool of threads.
    public int nextPool() {
        return pools++;
    }

    /// What it has in [fields][Own] of the JDK.
    Object[] fields() {
        return fields;
    }

    /// That of its classes.
    public ClassLoader loader() {
        return loader;
    }

    /// 64 bits of chance.
    public long chance() {
        return ProgramThreads.outside(platform::chance);
    }

    /// Its system properties, as they are at its start.
    ///
    /// @param ofJvm those of the JVM
    Properties properties(Properties ofJvm) {
        var all = new Properties();
        ofJvm.stringPropertyNames().stream()
                .filter(name -> COMMON.matcher(name).matches())
                .forEach(name -> all.setProperty(name, ofJvm.getProperty(name)));
        var home = folder == null ? ofJvm.getProperty("java.home") : Folder.JAVA_HOME;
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

    /// Its environment variables.
    Map<String, String> environment() {
        return platform.environment();
    }

    /// The same, for threads of the program.
    private static Folder outside(Folder folder) {
        return new Folder() {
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

    /// What it does to the disk of its machine; null if that knows nothing of it.
    public OwnDisk disk() {
        return disk;
    }

    /// Its files; null if it sees those of the real machine.
    public Folder folder() {
        return folder;
    }

    /// What its clock has counted.
    long nanoTime() {
        return ProgramThreads.outside(counted);
    }

    /// Whether a time that a file has must be one of the real machine, which has changed it.
    ///
    /// @param time in seconds since 1970
    public boolean isReal(long time) {
        return time - ProgramProcess.startDateOffset() >= BEGAN;
    }

    /// How long it has run, by its clock.
    public long age() {
        return nanoTime() - born;
    }

    /// Its number among the processes of its machine.
    public long pid() {
        return pid;
    }

    /// What its clock shows.
    public long epochNanos() {
        return ProgramThreads.outside(shown);
    }

    /// The calling thread reads a clock, which keeps the processor busy.
    void read() {
        ProgramThreads.outside(reading);
    }

    /// The calling thread has kept the processor busy.
    void work(long nanos) {
        ProgramThreads.outside(() -> {
            platform.work(nanos);
            return null;
        });
    }

    /// Writes something where its user sees it.
    public void print(byte[] text, boolean isError) {
        ProgramThreads.outside(() -> {
            platform.print(text, isError);
            return null;
        });
    }

    /// Whether the Antithesis SDK writes to a file.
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

    /// Has the calling thread go on later, unless it cannot be left where it is.
    ///
    /// @param isAskedFor whether it says that it waits for others
    /// @return whether it has paused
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

    /// Whether the running thread gives way without having asked for it.
    public boolean isForcing() {
        return isForced && interruption > 0;
    }

    /// The hash codes of its objects.
    HashCodes.Generator hashCodes() {
        return hashCodes;
    }

    /// How many classes without a name of their own had this one before.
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

    /// What one of its threads does until it waits next.
    private final class Stretch implements Platform.Step {
        private final Runnable step;
        private final long since;
        private int looks;

        /// @param since when the thread waited last
        Stretch(Runnable step, long since) {
            this.step = step;
            this.since = since;
        }

        @Override
        public void run() {
            if (!isOver && !Current.isFrozen) {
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
        public String obstacle() {
            // A thread at a breakpoint looks like one that is stuck.
            return Debugging.IS_ON ? null : ProgramThreads.obstacle(++looks);
        }
    }

    /// Has a thread wait without leaving the thread that carries it.
    ///
    /// @param nanos for how long at most; 0 for ever
    public void stay(Thread thread, long nanos) {
        ProgramThreads.outside(() -> {
            var carrier = Thread.currentThread();
            var staying = new Staying(thread, platform.stay());
            STAYING.put(carrier, staying);
            if (nanos > 0) {
                schedule(() -> leave(carrier, staying), nanos, TimeUnit.NANOSECONDS);
            }
            waiting.handOver(); // For its step goes on only when it has waited.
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

    /// Has a thread go on that waits in [#stay].
    ///
    /// @return whether there was one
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

    /// The sockets, selectors and pipes that it has open.
    public Descriptors descriptors() {
        return descriptors;
    }

    /// What only its weak references reach.
    public WeaklyReachable weaklyReachable() {
        return weaklyReachable;
    }

    SharedMonitors sharedMonitors() {
        return sharedMonitors;
    }

    /// Its threads, and what they wait for.
    public WaitGraph waitGraph() {
        return waitGraph;
    }

    /// Its uncaught exceptions and failed assertions.
    public ProgramFailures failures() {
        return failures;
    }

    /// The requests that were refused with an exception.
    public Limitations limitations() {
        return limitations;
    }

    /// Its threads that wait for a monitor.
    public ProgramThreads.Waiting waiting() {
        return waiting;
    }

    /// Those of its threads that have begun and are not over, in the order of their numbers.
    public Thread[] threads() {
        return living.values().toArray(Thread[]::new);
    }

    /// A thread begins. The program lives as long as one does that is no daemon.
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

    /// A thread is over.
    public void ended(Thread thread) {
        living.remove(thread.threadId());
        if (!thread.isDaemon() && --working == 0) {
            exit(status);
        }
    }

    /// The first thread has ended with an exception.
    public void failed() {
        status = 1;
    }

    /// Ends the program after its shutdown hooks have run; nothing happens if it is ending already.
    public void exit(int status) {
        if (!isEnding) {
            isEnding = true;
            ProgramRuntime.runHooks();
            end(status);
        }
    }

    /// Ends the program at once.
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

    /// Ends the run.
    ///
    /// @param why for people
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

    /// What the JDK keeps in order to cancel it.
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
