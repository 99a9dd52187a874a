package sun.nio.ch;

/// Simulates an uninterruptible system call, such as a DNS query, that blocks for a fixed virtual
/// time. It waits on a descriptor that never becomes ready.
public final class BlockingCall extends Descriptor {

    private BlockingCall() {}

    /// Blocks the calling thread.
    public static void blockFor(long nanos) {
        if (nanos > 0) {
            new BlockingCall().await(0, nanos);
        }
    }

    @Override
    int readyEvents() {
        return 0;
    }

    @Override
    void close() {
        // It is in no table of descriptors.
    }
}
