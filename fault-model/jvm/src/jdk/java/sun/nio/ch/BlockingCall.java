package sun.nio.ch;

/// A system call that blocks for a fixed time, and that an interrupt does not end.
public final class BlockingCall extends Descriptor {

    private BlockingCall() {}

    /// Blocks the calling thread.
    public static void take(long nanos) {
        if (nanos > 0) {
            new BlockingCall().await(0, nanos);
        }
    }

    @Override
    int ready() {
        return 0;
    }

    @Override
    void close() {
        // It is in no table of descriptors.
    }
}
