package io.faultline.jdk;

/// Aborts the run when a program attempts an operation that cannot be simulated, such as an unknown
/// native call. The message names the calling line and suggests a workaround.
public final class Refusal {

    // No static initialiser: the JVM uses this class before it has linked those of an AOT cache.
    private Refusal() {}

    /// Called before each native JDK method that is not known to be harmless. Aborts the run if the
    /// caller is a simulated program.
    ///
    /// @param method the full name of the native method
    public static void unlessOutside(String method) {
        var jvm = ProgramThreads.jvm();
        if (jvm != null) {
            abortRun(
                    jvm,
                    describeOperation(method)
                            + ", which is not supported in virtual time; "
                            + workaround(method));
        }
    }

    /// Ends the run in which a JNI library makes a call that cannot be simulated.
    ///
    /// @param why the reason and the remedy
    public static void refuseNativeCall(String function, String why) {
        abortRun(ProgramThreads.jvm(), "runs native code that calls " + function + ": " + why);
    }

    private static void abortRun(SimulatedJvm jvm, String what) {
        var place =
                StackWalker.getInstance()
                        .walk(frames ->
                                frames.map(StackWalker.StackFrame::toStackTraceElement)
                                        .filter(StuckThreads::isApplicationFrame)
                                        .findFirst());
        jvm.abortRun(place.map(StackTraceElement::toString).orElse("the JDK") + " " + what);
    }

    private static String describeOperation(String method) {
        if (method.startsWith("java.lang.Process")) {
            return "starts or looks up another process";
        }
        return "needs " + method;
    }

    private static String workaround(String method) {
        if (method.startsWith("java.lang.Process")) {
            return ProgramProcess.launch() == null
                    ? "run the code under 'programs', where subprocesses are simulated"
                    : "a program can only look up its own process, so avoid the call";
        }
        if (method.startsWith("a thread")) {
            return "turn off the feature that starts it, such as Flight Recorder or AWT";
        }
        if (method.startsWith("sun.nio.ch.UnixDomain")) {
            return "use a TCP socket on localhost instead";
        }
        if (method.startsWith("java.net.") || method.startsWith("sun.nio.ch.")) {
            return "use plain TCP or UDP sockets over IPv4, or turn off the feature";
        }
        if (method.startsWith("sun.security.") || method.startsWith("com.sun.security.")) {
            return "use a security provider or login module that is written in Java";
        }
        return "turn off the feature that makes this call, or put a replacement for the calling"
                + " class first on the class path";
    }
}
