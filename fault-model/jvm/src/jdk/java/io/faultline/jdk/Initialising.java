package io.faultline.jdk;

/// Around what classes of the JDK do when they are initialised.
///
/// That happens once for the whole JVM, in the first program that needs the class. It is no part of
/// it, or that program would be another one in the next run.
public final class Initialising {

    /// The JDK comes by here while it starts, when there is little else.
    private static boolean hasPrograms;

    private Initialising() {}

    /// Whether there has been a program in this JVM.
    static boolean hasPrograms() {
        return hasPrograms;
    }

    static void beginWithPrograms() {
        hasPrograms = true;
    }

    /// In front of the code of a static initialiser.
    public static void begin() {
        if (hasPrograms) {
            ProgramThreads.initialise();
        }
    }

    /// Behind it.
    public static void end() {
        if (hasPrograms) {
            ProgramThreads.initialised();
        }
    }
}
