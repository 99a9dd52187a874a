package io.faultline.model.cluster;

import io.faultline.kernel.Simulation;
import io.faultline.model.Bandwidth;
import io.faultline.model.Turn;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// One direction of the network interface of a machine. It carries one message after another.
public final class Port {
    private static final int PRIORITY = Turn.DELIVERY.ofNobody();

    /// A smaller message does not hold up the bulk, because that would reschedule all of it.
    private static final long LARGE_NANOS = Duration.ofMillis(1).toNanos();

    private final Simulation simulation;
    private final Bandwidth bandwidth;
    private final Server server;

    /// It gets the time that large messages of the other leave.
    private final Server bulk;

    private int largeMessages;
    private final List<Slowdown> slowdowns = new ArrayList<>();

    /// What it has been given since it was last idle, by method.
    private final Map<String, Load> loads = new TreeMap<>();

    private long busySince;
    private Jam longest;
    private int resets;

    private record Slowdown(double factor, Runnable felt) {}

    public record Load(String method, long messages, long bytes) {
        Load plus(Load other) {
            return new Load(method, messages + other.messages, bytes + other.bytes);
        }
    }

    /// @param since when it was last idle
    /// @param heaviest the messages that have taken most of that time, or will
    public record Congestion(long since, Load heaviest, boolean isSlowed) {}

    /// A period in which it was never idle, and carried the messages of several methods.
    public record Jam(Congestion congestion, long until) {
        public long nanos() {
            return until - congestion.since;
        }
    }

    Port(Simulation simulation, Bandwidth bandwidth) {
        this.simulation = simulation;
        this.bandwidth = bandwidth;
        server = new Server(simulation);
        bulk = new Server(simulation);
    }

    /// Carries a message. If the machine fails first, the remaining calls are not made.
    ///
    /// @param isBulk whether it has a separate connection
    /// @param begins runs when its first byte passes
    /// @param ends runs when its last byte has
    public void carry(String method, long bytes, boolean isBulk, Runnable begins, Runnable ends) {
        slowdowns.forEach(it -> it.felt.run());
        long nanos = bandwidth.nanosFor(bytes);
        if (isBulk) {
            bulk.enqueue(0, PRIORITY, later(begins));
            bulk.enqueue(nanos, PRIORITY, later(ends));
            return;
        }
        if (server.hasQueue()) {
            server.enqueue(0, PRIORITY, later(begins));
        } else {
            busySince = simulation.localClock();
            loads.clear();
            begins.run();
        }
        loads.merge(method, new Load(method, 1, bytes), Load::plus);
        boolean isLarge = nanos >= LARGE_NANOS;
        if (isLarge && largeMessages++ == 0) {
            bulk.stop();
        }
        server.enqueue(
                nanos,
                PRIORITY,
                later(() -> {
                    if (isLarge && --largeMessages == 0) {
                        bulk.resume();
                    }
                    noteJam();
                    ends.run();
                }));
    }

    private Runnable later(Runnable code) {
        int before = resets;
        return () ->
                simulation.post(() -> {
                    if (resets == before) {
                        code.run();
                    }
                });
    }

    private void noteJam() {
        long now = simulation.localClock();
        if (loads.size() > 1 && (longest == null || now - busySince > longest.nanos())) {
            longest = new Jam(sinceIdle(), now);
        }
    }

    public Optional<Jam> longestJam() {
        return Optional.ofNullable(longest);
    }

    /// Empty while it is idle.
    public Optional<Congestion> congestion() {
        return server.hasQueue() && !loads.isEmpty() ? Optional.of(sinceIdle()) : Optional.empty();
    }

    private Congestion sinceIdle() {
        var heaviest = Collections.max(loads.values(), Comparator.comparingLong(Load::bytes));
        return new Congestion(busySince, heaviest, !slowdowns.isEmpty());
    }

    /// @return makes it as much faster again
    Runnable slow(double factor, Runnable felt) {
        var slowdown = new Slowdown(factor, felt);
        slowdowns.add(slowdown);
        adjust();
        if (server.hasQueue() || bulk.hasQueue()) {
            felt.run();
        }
        return () -> {
            slowdowns.remove(slowdown);
            adjust();
        };
    }

    private void adjust() {
        double factor =
                slowdowns.stream()
                        .mapToDouble(Slowdown::factor)
                        .reduce(1, (one, other) -> one * other);
        server.slow(factor);
        bulk.slow(factor);
    }

    void reset() {
        resets++;
        server.forget();
        bulk.forget();
        largeMessages = 0;
        bulk.resume();
    }
}
