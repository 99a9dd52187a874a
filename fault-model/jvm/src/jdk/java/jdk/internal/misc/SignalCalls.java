package jdk.internal.misc;

import io.faultline.jdk.InPlaceOf;

/// Replaces `Signal` handling for simulated programs. No real handler is installed, so a handler
/// runs only for signals that the program raises itself.
public final class SignalCalls {

    private SignalCalls() {}

    /// @return 0, which means that the signal had the default handler
    @InPlaceOf(value = Signal.class, forPrograms = true)
    public static long handle0(int signal, long handler) {
        return 0;
    }

    @InPlaceOf(value = Signal.class, forPrograms = true)
    public static void raise0(int signal) {
        Signal.dispatch(signal);
    }

    /// Runs the handler on a simulated thread, where the JDK would start an OS thread.
    @InPlaceOf(value = Thread.class, member = "start", in = "jdk.internal.misc.Signal")
    public static void start(Thread thread) {
        if (ProgramThreads.isHere()) {
            new ProgramThread(thread, thread.getName()).start();
        } else {
            thread.start();
        }
    }
}
