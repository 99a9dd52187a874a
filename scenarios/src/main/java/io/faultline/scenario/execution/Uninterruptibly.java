package io.faultline.scenario.execution;

/// Waits that an interrupt does not end. The thread stays interrupted afterwards.
public final class Uninterruptibly {

    /// A wait that can be begun again.
    @FunctionalInterface
    public interface Waiting<T, E extends Exception> {
        T await() throws InterruptedException, E;
    }

    private Uninterruptibly() {}

    public static void join(Thread thread) {
        await(() -> {
            thread.join();
            return null;
        });
    }

    public static <T, E extends Exception> T await(Waiting<T, E> waiting) throws E {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return waiting.await();
                } catch (InterruptedException _) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
