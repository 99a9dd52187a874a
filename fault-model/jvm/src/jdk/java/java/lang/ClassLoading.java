package java.lang;

import io.faultline.jdk.AddedTo;
import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.TimeSlice;

import jdk.internal.vm.annotation.Hidden;

import java.util.concurrent.ConcurrentHashMap;

/// Lets simulated threads wait in virtual time for the locks of a program's custom class loaders.
///
/// The JVM locks a loader that is not parallel capable before it calls `loadClass`, and would block
/// the carrier of a second thread while the first one waits. So the JVM is told that such a
/// *serial* loader is parallel capable, and the lock is taken in Java instead.
public final class ClassLoading {

    private ClassLoading() {}

    /// Begins each method of a program that loads classes, and suspends the time slice.
    ///
    /// The JVM decides when classes are loaded. Reflection, for example, loads parameter types in
    /// the order of addresses in the symbol table, which differs between JVMs. If the loops of a
    /// loader counted, that order would decide where a thread is preempted.
    ///
    /// @return the argument for [#end]
    @Hidden
    public static int begin() {
        PinnedMonitors.incrementPinCount();
        return TimeSlice.suspend();
    }

    @Hidden
    public static void end(int slice) {
        TimeSlice.resume(slice);
        PinnedMonitors.decrementPinCount();
    }

    /// Called at the end of the constructor of `ClassLoader`. The JVM considers a loader parallel
    /// capable if it has a map of locks.
    @InPlaceOf(value = ClassLoader.class, in = "java.lang.ClassLoader")
    public static String nameAndId(ClassLoader loader) {
        if (loader.parallelLockMap == null && ProgramThreads.isHere()) {
            loader.faultlineIsSerial = true;
            loader.parallelLockMap = new ConcurrentHashMap<>();
        }
        return ClassLoader.nameAndId(loader);
    }

    /// Returns the lock for a class name, once the calling thread can take it without blocking.
    @Hidden
    @AddedTo(ClassLoader.class)
    public static Object getClassLoadingLock(ClassLoader loader, String name) {
        Object lock = loader;
        if (loader.parallelLockMap != null && !loader.faultlineIsSerial) {
            var created = new Object();
            var known = loader.parallelLockMap.putIfAbsent(name, created);
            lock = known == null ? created : known;
        }
        if (!ProgramAgents.isSharedLoader(loader)) {
            PinnedMonitors.awaitFree(lock);
        }
        return lock;
    }

    /// Waits until no other thread is in a serial loader.
    ///
    /// @param loader any object with a method `loadClass(String)`
    /// @return the class if another thread has loaded it meanwhile, otherwise null
    @Hidden
    public static Class<?> awaitTurn(Object loader, String name) {
        return loader instanceof ClassLoader it
                        && it.faultlineIsSerial
                        && PinnedMonitors.awaitFree(it)
                ? it.findLoadedClass(name)
                : null;
    }

    /// Returns the monitor that the JVM would hold during `loadClass(String)`, or a new one.
    @Hidden
    public static Object lockOf(Object loader) {
        return loader instanceof ClassLoader it && it.faultlineIsSerial ? it : new Object();
    }

    /// Calls `loadClass(String, boolean)` for the JVM, or for a child of the loader.
    @Hidden
    @InPlaceOf(value = ClassLoader.class, in = "java.lang.ClassLoader")
    public static Class<?> loadClass(ClassLoader loader, String name, boolean resolve)
            throws Throwable {
        if (!loader.faultlineIsSerial) {
            return ProgramAgents.loadClass(loader, name, resolve);
        }
        var loaded = awaitTurn(loader, name);
        if (loaded != null) {
            return loaded;
        }
        synchronized (loader) {
            return ProgramAgents.loadClass(loader, name, resolve);
        }
    }
}
