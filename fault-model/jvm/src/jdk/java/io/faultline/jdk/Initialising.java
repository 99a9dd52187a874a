package io.faultline.jdk;

/// Entry and exit hooks for the JDK's static initialisers, which make them run outside the
/// simulation.
///
/// A JDK class is initialised once per JVM, by the first program that needs it. If that work
/// counted as part of the program, the program would behave differently in the next run.
public final class Initialising {

    /// Guards the hooks, which the JDK also calls while it boots and few classes are usable.
    private static boolean hasAnyProgramStarted;

    private Initialising() {}

    /// Whether a simulated program has ever started in this JVM.
    static boolean hasAnyProgramStarted() {
        return hasAnyProgramStarted;
    }

    static void markProgramStarted() {
        hasAnyProgramStarted = true;
    }

    /// Called on entry to a static initialiser.
    public static void begin() {
        if (hasAnyProgramStarted) {
            ProgramThreads.enterInitialiser();
        }
    }

    /// Called on exit from a static initialiser.
    public static void end() {
        if (hasAnyProgramStarted) {
            ProgramThreads.exitInitialiser();
        }
    }
}
