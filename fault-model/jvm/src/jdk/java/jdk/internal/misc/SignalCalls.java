package jdk.internal.misc;

import io.faultline.jdk.InPlaceOf;

/// Signals that a program handles: it gets those only that it raises itself.
public final class SignalCalls {

    private SignalCalls() {}

    /// @return that the signal was not handled before
    @InPlaceOf(value = Signal.class, forPrograms = true)
    public static long handle0(int signal, long handler) {
        return 0;
    }

    @InPlaceOf(value = Signal.class, forPrograms = true)
    public static void raise0(int signal) {
        Signal.dispatch(signal);
    }

    /// The JDK has a signal handled by a thread of the operating system.
    @InPlaceOf(value = Thread.class, member = "start", in = "jdk.internal.misc.Signal")
    public static void start(Thread thread) {
        if (ProgramThreads.isHere()) {
            new ProgramThread(thread, thread.getName()).start();
        } else {
            thread.start();
        }
    }
}
