package java.lang;

import jdk.internal.loader.ClassLoaders;

/// Saves and restores the state of a simulated thread while a JDK static initialiser runs on it.
///
/// The initialiser runs once per JVM. It must neither advance nor seed the thread's
/// `ThreadLocalRandom`, and must not find the program's services through the context class loader.
final class SavedThreadState {

    private final Thread thread;
    private final long threadLocalRandomSeed;
    private final int threadLocalRandomProbe;
    private final int secondarySeed;
    private final ClassLoader contextClassLoader;

    /// Saves the state and replaces it with that of a new thread of the JVM.
    SavedThreadState(Thread thread) {
        this.thread = thread;
        this.threadLocalRandomSeed = thread.threadLocalRandomSeed;
        this.threadLocalRandomProbe = thread.threadLocalRandomProbe;
        this.secondarySeed = thread.threadLocalRandomSecondarySeed;
        this.contextClassLoader = thread.contextClassLoader;
        thread.threadLocalRandomSeed = 0;
        thread.threadLocalRandomProbe = 0;
        thread.threadLocalRandomSecondarySeed = 0;
        thread.contextClassLoader = ClassLoaders.appClassLoader();
    }

    void restore() {
        thread.threadLocalRandomSeed = threadLocalRandomSeed;
        thread.threadLocalRandomProbe = threadLocalRandomProbe;
        thread.threadLocalRandomSecondarySeed = secondarySeed;
        thread.contextClassLoader = contextClassLoader;
    }
}
