package io.faultline.model.recovery;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Turn;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.detector.Suspicions;
import io.faultline.model.network.Message;
import io.faultline.model.observation.Observed.PauseTimedOut;
import io.faultline.model.observation.Observed.Paused;
import io.faultline.model.observation.Observed.Quiesced;
import io.faultline.model.observation.Observed.Resumed;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A pause policy in which recoveries pause all shards, following the [Quiescence] state machine.
/// The coordinator sends the pause, waits up to a timeout for the shards that have not failed to
/// drain their operations, and records the outcome in the trace.
final class SharedPause implements Pauses {

    private final RecoverySettings settings;
    private final Suspicions suspicions;
    private final CoordinatorContext context;
    private final long pauseNumberOffset;
    private final IntConsumer onTimeout;
    private final Quiescence quiescence;
    private Optional<Timer> drainTimer = Optional.empty();
    private long startedAt;

    /// @param suspicions the status of each shard
    /// @param pauseNumberOffset an upper bound on the pause numbers of earlier terms
    /// @param onTimeout called when in-flight operations have not drained in time
    SharedPause(
            RecoverySettings settings,
            Suspicions suspicions,
            CoordinatorContext context,
            long pauseNumberOffset,
            IntConsumer onTimeout) {
        this.settings = settings;
        this.suspicions = suspicions;
        this.context = context;
        this.pauseNumberOffset = pauseNumberOffset;
        this.onTimeout = onTimeout;
        this.quiescence = new Quiescence(settings.pause());
    }

    @Override
    public boolean enter(PartitionId recovered) {
        if (quiescence.enter(recovered)) {
            beginPause();
        }
        return !quiescence.joinWait(recovered);
    }

    private void beginPause() {
        var awaited =
                allShards().filter(id -> suspicions.status(id) != PartitionStatus.FAILED).toList();
        quiescence.begin(awaited);
        startedAt = Kronos.currentTime();
        Kronos.observe(new Paused());
        awaited.forEach(this::tell);
        if (awaited.isEmpty()) {
            Kronos.observe(new Quiesced(Duration.ZERO));
        } else {
            int pause = quiescence.pause();
            var callback =
                    new Callback("end the wait of pause", pause, () -> onTimeout.accept(pause));
            drainTimer =
                    Optional.of(
                            context.host()
                                    .clock()
                                    .timer(
                                            settings.pauseTimeout().toNanos(),
                                            Turn.TIMER.ofNobody(),
                                            () -> context.call(callback)));
        }
    }

    @Override
    public void tell(PartitionId partition) {
        long pause = pauseNumberOffset + quiescence.pause();
        context.send(
                partition,
                quiescence.isPaused()
                        ? new Message.Pause(partition, pause)
                        : new Message.Resume(partition, pause));
    }

    @Override
    public void back(PartitionId partition) {
        if (quiescence.isPaused()) {
            quiescence.await(partition);
            tell(partition);
        }
    }

    @Override
    public List<PartitionId> quiesced(PartitionId partition, long pause) {
        return pause == pauseNumberOffset + quiescence.pause()
                ? notWaitedFor(partition)
                : List.of();
    }

    @Override
    public List<PartitionId> notWaitedFor(PartitionId partition) {
        if (!quiescence.done(partition)) {
            return List.of();
        }
        drainTimer.ifPresent(Timer::cancel);
        Kronos.observe(new Quiesced(elapsedPauseTime()));
        return quiescence.release();
    }

    @Override
    public List<PartitionId> timeOut(int pause) {
        int inFlight = quiescence.awaitedCount();
        if (!quiescence.timeOut(pause)) {
            return List.of();
        }
        Kronos.observe(new PauseTimedOut(inFlight));
        return quiescence.release();
    }

    @Override
    public void leave(PartitionId recovered) {
        if (quiescence.leave(recovered)) {
            if (!quiescence.isAwaited()) {
                drainTimer.ifPresent(Timer::cancel);
            }
            Kronos.observe(new Resumed(elapsedPauseTime()));
            allShards().forEach(this::tell);
        }
    }

    @Override
    public boolean isWaiting(PartitionId recovered) {
        return quiescence.isWaiting(recovered);
    }

    @Override
    public int number() {
        return quiescence.pause();
    }

    @Override
    public boolean isOver() {
        return quiescence.state() == Quiescence.State.RUNNING;
    }

    @Override
    public boolean hasTimedOut() {
        return quiescence.state() == Quiescence.State.TIMED_OUT;
    }

    @Override
    public boolean isQuiet() {
        return quiescence.isQuiet();
    }

    @Override
    public Duration draining() {
        return quiescence.awaitedCount() > 0 ? elapsedPauseTime() : Duration.ZERO;
    }

    private Duration elapsedPauseTime() {
        return Duration.ofNanos(Kronos.currentTime() - startedAt);
    }

    private Stream<PartitionId> allShards() {
        return IntStream.range(0, suspicions.total()).mapToObj(PartitionId::new);
    }
}
