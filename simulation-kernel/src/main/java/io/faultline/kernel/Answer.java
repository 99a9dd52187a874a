package io.faultline.kernel;

/// A thread-local marker that an entity's `toString`, `equals`, `hashCode` or `compareTo` is
/// running. For use by woven code only.
///
/// These methods are not simulation events and must return at once, but they may call methods that
/// are events, such as accessors. While the marker is set, an event method with a result executes
/// as an ordinary call: it posts nothing and does not block, inside or outside a run.
public final class Answer {

    private static final ThreadLocal<Answer> PER_THREAD = ThreadLocal.withInitial(Answer::new);

    private int nestingDepth;

    private Answer() {}

    /// Enters such a method; calls may nest.
    public static void begin() {
        PER_THREAD.get().nestingDepth++;
    }

    /// Leaves the innermost such method.
    public static void end() {
        PER_THREAD.get().nestingDepth--;
    }

    /// Whether the calling thread is inside such a method.
    public static boolean isBeingGiven() {
        return PER_THREAD.get().nestingDepth > 0;
    }
}
