package io.faultline.model.prediction;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Actor;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeDisk;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/// The actor that collects a node's [Telemetry] for a custom failure predictor. It times a small
/// disk write and one millisecond of CPU work, and keeps the last ten samples of each.
@Entity
public final class Gauge extends Actor {

    private static final long MILLISECOND = 1_000_000;
    private static final int MEMORY = 10;

    private final Deque<Sample> disk = new ArrayDeque<>();
    private final Deque<Sample> work = new ArrayDeque<>();
    private Optional<Long> storing = Optional.empty();
    private Optional<Long> working = Optional.empty();

    private record Sample(long nanos, boolean failed) {}

    Gauge(Node host) {
        super(host + ".gauge", host);
    }

    /// Starts a disk and a CPU measurement, each unless one is still in progress.
    @NonEvent
    void measure() {
        long now = Kronos.currentTime();
        if (storing.isEmpty()) {
            storing = Optional.of(now);
            var transfer = new NodeDisk.Transfer(true);
            host().storage()
                    .take(
                            transfer,
                            MILLISECOND,
                            Turn.TIMER.ofNobody(),
                            whileUp(() -> stored(transfer)));
        }
        if (working.isEmpty()) {
            working = Optional.of(now);
            host().enqueue(MILLISECOND, Turn.TIMER.ofNobody(), whileUp(this::worked));
        }
    }

    /// Records the end of the disk write, which may have failed.
    private void stored(NodeDisk.Transfer transfer) {
        if (storing.isPresent()) {
            remember(disk, storing.get(), transfer.hasFailed());
            storing = Optional.empty();
        }
    }

    /// Records the end of the CPU work.
    private void worked() {
        if (working.isPresent()) {
            remember(work, working.get(), false);
            working = Optional.empty();
        }
    }

    private static void remember(Deque<Sample> samples, long since, boolean failed) {
        samples.addLast(new Sample(Kronos.currentTime() - since, failed));
        if (samples.size() > MEMORY) {
            samples.removeFirst();
        }
    }

    /// Returns the telemetry; empty before the first samples. A measurement in progress counts with
    /// its elapsed time.
    @NonEvent
    Optional<Telemetry> read() {
        if (disk.isEmpty() || work.isEmpty()) {
            return Optional.empty();
        }
        long last = last(disk, storing);
        long slowest = Math.max(last, slowest(disk));
        long mean = Math.round(disk.stream().mapToLong(Sample::nanos).average().orElseThrow());
        long lastWork = last(work, working);
        return Optional.of(
                new Telemetry(
                        Duration.ofNanos(last),
                        Duration.ofNanos(mean),
                        Duration.ofNanos(slowest),
                        (int) disk.stream().filter(Sample::failed).count(),
                        Duration.ofNanos(lastWork),
                        Duration.ofNanos(Math.max(lastWork, slowest(work)))));
    }

    private static long last(Deque<Sample> samples, Optional<Long> since) {
        long soFar = since.map(at -> Kronos.currentTime() - at).orElse(0L);
        return Math.max(soFar, samples.getLast().nanos());
    }

    private static long slowest(Deque<Sample> samples) {
        return samples.stream().mapToLong(Sample::nanos).max().orElseThrow();
    }

    /// Discards all samples, after a crash or a move to another machine.
    @NonEvent
    void forget() {
        disk.clear();
        work.clear();
        storing = Optional.empty();
        working = Optional.empty();
    }

    @Override
    @NonEvent
    public void nodeCrashed() {
        forget();
    }
}
