package java.lang;

import io.faultline.jdk.ClassReuse;
import io.faultline.jdk.ClassReuse.GuardedFile;
import io.faultline.jdk.HashCodes;
import io.faultline.jdk.InstrumentingLoader;

import jdk.internal.vm.Monitors;

import java.net.ClassPaths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The state of a class loader that successive simulated processes reuse, to avoid loading and
/// compiling the same classes in every run. It tracks the loader's [guarded classes][GuardedClass],
/// and resets them and the JDK's caches between processes.
public final class ReusedLoader {

    /// Generated classes accumulate if each process gives them new names.
    private static final int MAX_GENERATED_CLASSES = 5_000;

    final ClassReuse reuseCallbacks;
    final Map<String, Module> proxyModules = new HashMap<>();
    final ProxyNames proxyNames = new ProxyNames(this);

    private final ClassLoader loader;
    private final List<GuardedClass> guardedClasses = new ArrayList<>();
    private final Map<String, GuardedClass> classesByName = new HashMap<>();
    private final List<RelinkedSwitch> switches = new ArrayList<>();
    private boolean isFirstUse = true;

    /// The classes that were added after the first process, and are not from the class path.
    private int generatedClassCount;

    private ReusedLoader(ClassLoader loader, ClassReuse reuseCallbacks) {
        this.loader = loader;
        this.reuseCallbacks = reuseCallbacks;
    }

    /// Returns null unless this is the loader of a class path, and defines guarded classes.
    static ReusedLoader of(ClassLoader loader) {
        if (!(loader instanceof InstrumentingLoader changes)
                || !changes.hasInitialisationGuards()) {
            return null;
        }
        if (loader.faultlineReuse == null) {
            ClassGuards.hasDefinedGuardedClass = true;
            loader.faultlineReuse = new ReusedLoader(loader, changes.reuseCallbacks());
        }
        return (ReusedLoader) loader.faultlineReuse;
    }

    /// Returns the reused loader of the calling process, or null.
    static ReusedLoader here() {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? null : of(jvm.loader());
    }

    /// Returns null if the classes that a loader defines now are ordinary ones.
    static ReusedLoader responsibleFor(ClassLoader loader) {
        if (ProgramAgents.isSharedLoader(loader)) {
            return null;
        }
        return loader instanceof InstrumentingLoader ? of(loader) : here();
    }

    static void invalidateCurrentRun() {
        var reused = here();
        if (reused != null) {
            reused.reuseCallbacks.invalidateRun();
        }
    }

    /// Invalidates the run, and returns an error with which the thread leaves the JDK.
    LinkageError reportDivergence(String name) {
        reuseCallbacks.invalidateRun();
        return new LinkageError(name + " cannot be reused; the run is repeated with new classes");
    }

    boolean isFirstUse() {
        return isFirstUse;
    }

    /// Returns null, and invalidates the run, if a class cannot be guarded.
    GuardedFile addGuards(byte[] bytes, int from, int length) {
        var file = reuseCallbacks.addGuards(Arrays.copyOfRange(bytes, from, from + length));
        if (file == null) {
            reuseCallbacks.invalidateRun();
        }
        return file;
    }

    /// Returns the class that an earlier process has generated from the same bytes; null if the JVM
    /// is to define the class, or to reject it as a duplicate.
    Class<?> previouslyGeneratedClass(ClassLoader definer, GuardedFile file) {
        var earlier = definer == loader ? classesByName.get(file.name()) : null;
        if (earlier == null
                || isFirstUse
                || earlier.isGeneratedByProgram && !earlier.isGeneratedOnlyByEarlierProcess) {
            return null;
        }
        if (!earlier.isGeneratedOnlyByEarlierProcess
                || !Arrays.equals(earlier.file.bytes(), file.bytes())) {
            throw reportDivergence(file.name());
        }
        reuseCallbacks.onClassDefinition(file.name(), true);
        earlier.isGeneratedOnlyByEarlierProcess = false;
        return earlier.type;
    }

    /// Whether the running process has generated a class of this name.
    boolean hasGeneratedClass(String name) {
        var guarded = classesByName.get(name);
        return guarded != null
                && guarded.isGeneratedByProgram
                && !guarded.isGeneratedOnlyByEarlierProcess;
    }

    /// @param original the class file without guards
    void addNamedClass(Class<?> type, GuardedFile file, byte[] original) {
        if (type.getClassLoader() != loader) {
            new GuardedClass(type, file, this, true);
            return;
        }
        reuseCallbacks.onClassDefinition(file.name(), false);
        var listed = reuseCallbacks.findOnClassPath(file.name()).orElse(null);
        if (listed != null && !Arrays.equals(listed, original)) {
            reuseCallbacks.retire(); // The program has replaced a class of its class path.
        }
        var guarded = new GuardedClass(type, file, this, listed == null);
        classesByName.put(file.name(), guarded);
        add(guarded);
    }

    /// @param isStrong whether the class lives as long as its loader, like that of a lambda
    void addHiddenClass(Class<?> type, GuardedFile file, boolean isStrong) {
        var guarded = new GuardedClass(type, file, this, false);
        if (isStrong && type.getClassLoader() == loader) {
            add(guarded);
        }
    }

    private void add(GuardedClass guarded) {
        guardedClasses.add(guarded);
        if (!isFirstUse && (guarded.isGeneratedByProgram || guarded.type.isHidden())) {
            generatedClassCount++;
        }
    }

    void add(RelinkedSwitch site) {
        switches.add(site);
    }

    /// Whether the running process has certainly loaded a class of a package.
    boolean hasUsedPackage(String name) {
        for (var guarded : guardedClasses) {
            boolean isUsed =
                    guarded.isGeneratedByProgram
                            ? !guarded.isGeneratedOnlyByEarlierProcess
                            : !ClassGuards.isInitialisationPending(guarded.type);
            if (isUsed && guarded.type.getPackageName().equals(name)) {
                return true;
            }
        }
        return false;
    }

    /// Removes all state that a dead process has left in its loader.
    ///
    /// @param threads the threads that the process had
    /// @return whether another process can use the loader
    public static boolean reset(ClassLoader loader, List<Thread> threads) {
        var reused = of(loader);
        return reused != null
                && reused.generatedClassCount < MAX_GENERATED_CLASSES
                && !reused.isHeldBy(threads)
                && reused.reset();
    }

    private boolean reset() {
        isFirstUse = false;
        switches.forEach(RelinkedSwitch::relink);
        boolean isClean = true;
        for (var guarded : guardedClasses) {
            isClean &= guarded.reset();
        }
        loader.parallelLockMap.clear();
        loader.classLoaderValueMap = null;
        loader.classAssertionStatus = null;
        loader.packageAssertionStatus = null;
        loader.defaultAssertionStatus = false;
        ClassPaths.forgetResourceJars(loader);
        JdkClassCaches.evict(loader);
        proxyNames.restoreInternalNames();
        return isClean;
    }

    /// Dead threads never unwind. One may be inside an initialiser, or may hold or wait for the
    /// monitor of an object that outlives the process.
    private boolean isHeldBy(List<Thread> threads) {
        if (threads.stream().anyMatch(it -> ((VirtualThread) it).carrierThread != null)) {
            return true;
        }
        var locked = new ArrayList<Object>(List.of(loader));
        guardedClasses.forEach(guarded -> locked.add(guarded.type));
        locked.removeIf(HashCodes::isUnlocked);
        return !locked.isEmpty()
                && threads.stream().anyMatch(it -> mayHoldOrAwaitMonitor(it, locked));
    }

    private static boolean mayHoldOrAwaitMonitor(Thread thread, List<Object> locked) {
        int state = ((VirtualThread) thread).state;
        if (state == VirtualThread.TERMINATED || state == VirtualThread.STARTED) {
            return false;
        }
        var monitors = Monitors.of(thread);
        boolean isQueued = state >= VirtualThread.BLOCKING && state <= VirtualThread.TIMED_WAIT;
        return isQueued && monitors.awaitedMonitor() == null
                || locked.stream()
                        .anyMatch(it -> it == monitors.awaitedMonitor() || monitors.owns(it));
    }
}
