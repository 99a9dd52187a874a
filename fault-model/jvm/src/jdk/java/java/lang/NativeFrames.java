package java.lang;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.vm.annotation.Hidden;

/// Imitates native stack frames, so that stack traces look the same whether the JVM or Faultline
/// initialises a class (see [GuardedClass]).
///
/// The JVM would call the initialiser from a native method. Here a method of the same name calls
/// it, and its frame is shown as that native method. All other frames in between are hidden.
public final class NativeFrames {

    private static final int NATIVE_METHOD_LINE_NUMBER = -2;
    private static final String PROGRAM_LOADER_CLASS_NAME =
            "io.faultline.model.runtime.ProgramLoader";

    private NativeFrames() {}

    static void forName0(Class<?> type) {
        GuardedClass.initialise(type);
    }

    /// Asks a loader for a class that only an earlier process has defined.
    static void forName0(ClassLoader loader, String name) throws ClassNotFoundException {
        loader.loadClass(name);
    }

    static void ensureClassInitialized0(Class<?> type) {
        GuardedClass.initialise(type);
    }

    static void allocateInstance(Class<?> type) {
        GuardedClass.initialise(type);
    }

    static void defineClass0(Class<?> type) {
        GuardedClass.initialise(type);
    }

    /// Called from `java.io`.
    public static void hasStaticInitializer(Class<?> type) {
        GuardedClass.initialise(type);
    }

    /// Stands for frames that cannot be reproduced. Reading this frame invalidates the run.
    static void unknown(Class<?> type) {
        GuardedClass.initialise(type);
    }

    @Hidden
    @InPlaceOf(StackTraceElement.class)
    public static void computeFormat(StackTraceElement frame) {
        if (frame.declaringClassObject == NativeFrames.class) {
            switch (frame.methodName) {
                case "forName0" -> disguiseAsNative(frame, "java.lang.", "Class");
                case "defineClass0" -> disguiseAsNative(frame, "java.lang.", "ClassLoader");
                case "hasStaticInitializer" ->
                        disguiseAsNative(frame, "java.io.", "ObjectStreamClass");
                case "unknown" -> ReusedLoader.invalidateCurrentRun();
                default -> disguiseAsNative(frame, "jdk.internal.misc.", "Unsafe");
            }
        }
        frame.computeFormat();
    }

    private static void disguiseAsNative(
            StackTraceElement frame, String prefix, String simpleName) {
        frame.declaringClass = (prefix + simpleName).intern();
        frame.fileName = (simpleName + ".java").intern();
        frame.lineNumber = NATIVE_METHOD_LINE_NUMBER;
    }

    /// The JVM remembers that a class is missing, and then throws without asking the loader. That
    /// exception lacks the loader's frames, which a process sees the first time.
    @Hidden
    @InPlaceOf(Throwable.class)
    public static StackTraceElement[] getOurStackTrace(Throwable thrown) {
        if (ClassGuards.hasDefinedGuardedClass && thrown.backtrace != null) {
            ProxyNames.checkNoRenamedProxy(thrown);
            var cause = thrown instanceof NoClassDefFoundError ? thrown.cause : thrown;
            if (cause instanceof ClassNotFoundException missing
                    && isCachedResolutionFailure(missing)) {
                ReusedLoader.invalidateCurrentRun();
            }
        }
        return thrown.getOurStackTrace();
    }

    private static boolean isCachedResolutionFailure(Throwable missing) {
        var loader = ReusedLoader.here();
        if (loader == null || loader.isFirstUse() || missing.backtrace == null) {
            return false;
        }
        var frames = StackTraceElement.of(missing.backtrace, missing.depth);
        return frames.length == 0
                || !isClassLookupMethod(frames[0].declaringClass, frames[0].methodName);
    }

    /// A method of the program does not count, whatever its name.
    private static boolean isClassLookupMethod(String type, String method) {
        return (type.startsWith("java.")
                        || type.startsWith("jdk.")
                        || PROGRAM_LOADER_CLASS_NAME.equals(type))
                && (method.endsWith("Class") || method.startsWith("forName"));
    }
}
