package io.faultline.benchmark.handwritten;

import java.util.SplittableRandom;

/// Nodes that may be down or isolated, and messages that take 1 to 5 ms or get lost.
final class Network {
    static final long MILLISECOND = 1_000_000;
    static final long SECOND = 1_000 * MILLISECOND;

    final EventQueue events;
    final SplittableRandom random;
    final boolean[] isDown;
    final boolean[] isIsolated;
    double loss;
    long delivered;

    private final int[] starts;

    Network(EventQueue events, int nodes, long seed) {
        this.events = events;
        random = new SplittableRandom(seed);
        isDown = new boolean[nodes];
        isIsolated = new boolean[nodes];
        starts = new int[nodes];
    }

    void send(int from, int to, Runnable handler) {
        if (isIsolated[from] != isIsolated[to] || loss > 0 && random.nextDouble() < loss) {
            return;
        }
        events.after(
                random.nextLong(MILLISECOND, 5 * MILLISECOND),
                () -> {
                    if (!isDown[to] && isIsolated[from] == isIsolated[to]) {
                        delivered++;
                        handler.run();
                    }
                });
    }

    /// A timer that a crash of its node cancels.
    void after(int node, long delay, Runnable action) {
        int start = starts[node];
        events.after(
                delay,
                () -> {
                    if (starts[node] == start) {
                        action.run();
                    }
                });
    }

    void crash(int node, long from, long to, Runnable restart) {
        events.after(
                from,
                () -> {
                    isDown[node] = true;
                    starts[node]++;
                });
        events.after(
                to,
                () -> {
                    if (isDown[node]) {
                        isDown[node] = false;
                        restart.run();
                    }
                });
    }

    void isolate(int node, long from, long to) {
        events.after(from, () -> isIsolated[node] = true);
        events.after(to, () -> isIsolated[node] = false);
    }

    void lose(double share, long from, long to) {
        events.after(from, () -> loss = share);
        events.after(to, () -> loss = 0);
    }
}
