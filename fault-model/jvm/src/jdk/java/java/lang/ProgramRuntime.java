package java.lang;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.natives.JniLibraries;

import jdk.internal.loader.NativeLibraries;

import java.io.FileNames;
import java.util.concurrent.locks.LockSupport;

/// Replaces `Runtime` for simulated programs: fixed processor and memory figures, `exit` and `halt`
/// that end only the simulated process, shutdown hooks, and the loading of JNI libraries.
public final class ProgramRuntime {

    /// Fixed, so that a program behaves the same on every real machine.
    private static final int PROCESSOR_COUNT = 4;

    private static final long MEGABYTE = 1 << 20;

    private ProgramRuntime() {}

    /// Applies to the whole JVM, because JDK classes cache the value when they are initialised.
    @InPlaceOf(Runtime.class)
    public static int availableProcessors(Runtime runtime) {
        return PROCESSOR_COUNT;
    }

    @InPlaceOf(value = Runtime.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static long maxMemory(Runtime runtime) {
        return ProgramThreads.jvm() == null ? runtime.maxMemory() : 4096 * MEGABYTE;
    }

    @InPlaceOf(value = Runtime.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static long totalMemory(Runtime runtime) {
        return ProgramThreads.jvm() == null ? runtime.totalMemory() : 512 * MEGABYTE;
    }

    @InPlaceOf(value = Runtime.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static long freeMemory(Runtime runtime) {
        return ProgramThreads.jvm() == null ? runtime.freeMemory() : 256 * MEGABYTE;
    }

    /// Backs `System.exit`.
    @InPlaceOf(Runtime.class)
    public static void exit(Runtime runtime, int status) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            runtime.exit(status);
        } else {
            jvm.exit(status);
            parkForever();
        }
    }

    @InPlaceOf(value = Runtime.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static void halt(Runtime runtime, int status) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            runtime.halt(status);
        } else {
            jvm.end(status);
            parkForever();
        }
    }

    /// Parks permanently: the thread that ends a program never returns.
    private static void parkForever() {
        while (true) {
            LockSupport.park();
        }
    }

    /// Runs the program's shutdown hooks and deletes its delete-on-exit files.
    public static void runShutdownHooks() {
        ApplicationShutdownHooks.runHooks();
        FileNames.deleteFilesRegisteredForExit();
    }

    /// Ignores hooks that a JDK initialiser adds on a program's thread. Such a hook would retain
    /// the program until the real JVM exits.
    @InPlaceOf(Runtime.class)
    public static void addShutdownHook(Runtime runtime, Thread hook) {
        if (ProgramThreads.jvm() == ProgramThreads.jvmEvenInInitialiser()) {
            runtime.addShutdownHook(hook);
        }
    }

    /// Where the JVM looks for the function of a native method: by its short name, and last by the
    /// name that continues with two underscores and the parameters (JNI specification, chapter 2).
    @InPlaceOf(value = NativeLibraries.class, in = "java.lang.ClassLoader")
    public static long find(NativeLibraries libraries, String function) {
        long address = libraries.find(function);
        var jvm = ProgramThreads.jvm();
        if (address == 0
                && jvm != null
                && function.startsWith("Java_")
                && function.contains("__")) {
            jvm.limitations().onUnlinkedMethodCall();
        }
        return address;
    }

    @InPlaceOf(Runtime.class)
    public static void loadLibrary0(Runtime runtime, Class<?> by, String name) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null || by.getClassLoader() == null) {
            runtime.loadLibrary0(by, name);
        } else if (by.getClassLoader().findLibrary(name) instanceof String file) {
            JniLibraries.load(jvm, by, file);
        } else {
            JniLibraries.loadByName(jvm, by, name);
        }
    }

    @InPlaceOf(Runtime.class)
    public static void load0(Runtime runtime, Class<?> by, String file) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null || by.getClassLoader() == null || !file.startsWith("/")) {
            runtime.load0(by, file); // It rejects a relative path.
        } else {
            JniLibraries.load(jvm, by, file);
        }
    }
}
