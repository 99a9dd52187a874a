package io.faultline.jdk;

/// Ends a run in which a program does what cannot be done in virtual time, with the line where it
/// does.
public final class Refusal {

    /// In front of the name of a library.
    public static final String NATIVE = "native code cannot run in virtual time: ";

    private static final StackWalker FRAMES = StackWalker.getInstance();

    private Refusal() {}

    /// Called in front of a native method of the JDK that is not known to be harmless.
    ///
    /// @param method its full name
    public static void unlessOutside(String method) {
        var jvm = ProgramThreads.jvm();
        if (jvm != null) {
            refuse(jvm, method);
        }
    }

    private static void refuse(SimulatedJvm jvm, String method) {
        var place =
                FRAMES.walk(frames ->
                        frames.map(StackWalker.StackFrame::toStackTraceElement)
                                .filter(frame -> frame.getModuleName() == null)
                                .findFirst());
        jvm.refuse(
                place.map(StackTraceElement::toString).orElse("the JDK")
                        + " "
                        + what(method)
                        + ", which is not supported in virtual time");
    }

    private static String what(String method) {
        if (method.startsWith("java.lang.Process")) {
            return "starts or looks up another process";
        }
        return "needs " + method;
    }
}
