package io.faultline.model.recovery;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.MemberObserved.Brake;
import io.faultline.model.observation.MemberObserved.RecoveryHeldBack;
import io.faultline.model.observation.Observed.AttemptFinished;
import io.faultline.model.observation.Observed.AttemptRestarted;
import io.faultline.model.observation.Observed.Escalated;
import io.faultline.model.observation.Observed.EscalationCause;
import io.faultline.model.observation.Observed.RetryScheduled;

import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The part of a controller that counts the attempts to recover each partition: it begins them,
/// each on the level of the strategy whose turn it is, has them followed by others after a wait,
/// and gives up when enough were made.
final class Attempts {

    private final RecoverySettings settings;
    private final List<Level> levels;
    private final PhaseWork work;
    private final ReachabilityTracker contacts;
    private final CoordinatorContext context;
    private final Recoveries recoveries;
    private final Recovery[] running;
    private final int[] newest;
    private final boolean[] underWay;
    private final Deadlines retries;
    private final BitSet awaitingNode = new BitSet();
    private int pendingRetries;
    private int over;
    private int successes;

    Attempts(
            RecoverySettings settings,
            int partitions,
            PhaseWork work,
            ReachabilityTracker contacts,
            CoordinatorContext context,
            Recoveries recoveries) {
        this.settings = settings;
        this.levels = settings.strategy().levels(settings);
        this.work = work;
        this.contacts = contacts;
        this.context = context;
        this.recoveries = recoveries;
        this.running = new Recovery[partitions];
        this.newest = new int[partitions];
        this.underWay = new boolean[partitions];
        this.retries = new Deadlines(context, partitions, "retry", recoveries::retry);
    }

    /// The next attempt will be the first, unless one is under way: that goes on, and those that
    /// follow it count on.
    void startAnew(PartitionId partition) {
        if (!underWay[partition.rank()]) {
            newest[partition.rank()] = 0;
        }
    }

    /// Restarts the count if it has reached the limit. A shard that failed again during its last
    /// attempt may still be queued, and that recovery is for the new failure.
    void startAnewIfExhausted(PartitionId partition) {
        if (newest(partition) >= (long) settings.attempts() * levels.size()) {
            startAnew(partition);
        }
    }

    /// Counts one more attempt, which is under way until it is finished.
    ///
    /// @return its number, from 1
    int next(PartitionId partition) {
        underWay[partition.rank()] = true;
        return ++newest[partition.rank()];
    }

    /// The attempt that was counted last will not begin.
    void callOff(PartitionId partition) {
        underWay[partition.rank()] = false;
        newest[partition.rank()]--;
    }

    /// The number of the attempt that was counted last.
    int newest(PartitionId partition) {
        return newest[partition.rank()];
    }

    /// Begins the attempt that was counted last.
    ///
    /// @param inconsistent whether operations may be in flight
    void begin(PartitionId partition, boolean inconsistent) {
        int attempt = newest(partition);
        int level = Math.min((attempt - 1) / settings.attempts(), levels.size() - 1);
        begin(partition, attempt, inconsistent, levels.get(level));
    }

    private void begin(PartitionId partition, int attempt, boolean inconsistent, Level level) {
        var recovery =
                new Recovery(
                        partition,
                        attempt,
                        level,
                        work,
                        contacts,
                        context,
                        recoveries::isPermitWanted,
                        succeeded -> over(partition, attempt, succeeded, inconsistent),
                        () ->
                                context.call(
                                        new Callback(
                                                "rest in the recovery of",
                                                partition,
                                                () -> recoveries.rest(partition))));
        running[partition.rank()] = recovery;
        recovery.begin(level.restore().orElse(settings.timeout()));
    }

    private void over(PartitionId partition, int attempt, boolean succeeded, boolean inconsistent) {
        context.call(
                new Callback(
                        "finish attempt " + attempt + " of",
                        partition,
                        () ->
                                recoveries.attemptFinished(
                                        partition, attempt, succeeded, inconsistent)));
    }

    /// Those end that wait for an answer of their node. They are made again when it answers.
    void giveWay() {
        Stream.of(running).filter(Objects::nonNull).forEach(Recovery::giveWay);
    }

    /// Has the attempt that runs go on after a rest.
    ///
    /// @return whether any does
    boolean goOn(PartitionId partition) {
        var resting = Optional.ofNullable(running[partition.rank()]);
        resting.ifPresent(Recovery::goOn);
        return resting.isPresent();
    }

    /// Stops the attempt that rests, if any does.
    void stop(PartitionId partition) {
        Optional.ofNullable(running[partition.rank()]).ifPresent(Recovery::breakOff);
    }

    /// Whether an attempt runs.
    boolean isRunning(PartitionId partition) {
        return running[partition.rank()] != null;
    }

    /// Breaks the attempt that runs off.
    ///
    /// @return it, if any runs
    Optional<Recovery> breakOff(PartitionId partition) {
        var broken = Optional.ofNullable(running[partition.rank()]).filter(it -> !it.isOver());
        broken.ifPresent(recovery -> {
            recovery.breakOff();
            Kronos.observe(new AttemptRestarted(partition, recovery.attempt()));
        });
        return broken;
    }

    /// Breaks all attempts off for good.
    void end() {
        Stream.of(running).filter(Objects::nonNull).forEach(Recovery::breakOff);
    }

    /// Begins another attempt on the same level in place of one that was broken off.
    void replace(PartitionId partition, Recovery broken, boolean inconsistent) {
        newest[partition.rank()] = broken.attempt() + 1;
        begin(partition, broken.attempt() + 1, inconsistent, broken.level());
    }

    /// An attempt is over, whether or not it ever began.
    void finish(PartitionId partition, int attempt, boolean succeeded, boolean inconsistent) {
        running[partition.rank()] = null;
        underWay[partition.rank()] = false;
        Kronos.observe(new AttemptFinished(partition, attempt, succeeded, inconsistent));
        over++;
        successes += succeeded ? 1 : 0;
    }

    /// Has a failed attempt followed by another one, or leaves the partition to an operator.
    ///
    /// @return whether there will be another one
    boolean retryOrEscalate(PartitionId partition, int attempt) {
        if (attempt < (long) settings.attempts() * levels.size()) {
            var backoff = backoffAfter(partition, attempt);
            Kronos.observe(new RetryScheduled(partition, attempt, backoff));
            pendingRetries++;
            retries.start(partition, backoff.toNanos());
            return true;
        }
        Kronos.observe(new Escalated(partition, EscalationCause.RETRIES_EXHAUSTED));
        return false;
    }

    /// Has the next attempt wait.
    void putOff(PartitionId partition, long nanos) {
        Kronos.observe(new RecoveryHeldBack(partition, Brake.COOLDOWN));
        pendingRetries++;
        retries.start(partition, nanos);
    }

    /// The wait after a failed attempt; there is none before the next level of the strategy.
    private Duration backoffAfter(PartitionId partition, int attempt) {
        int tried = (attempt - 1) % settings.attempts() + 1;
        if (tried == settings.attempts()) {
            return Duration.ZERO;
        }
        var backoff = settings.backoff();
        return backoff.jitter()
                .vary(backoff.after(tried), Kronos.random("recovery.backoff/" + partition));
    }

    /// The wait for another attempt is over, unless the node has still to answer the one before:
    /// without it, all would fail.
    ///
    /// @return whether it is over
    boolean retryDue(PartitionId partition) {
        if (contacts.isResponseOverdue(partition)) {
            awaitingNode.set(partition.rank());
            var callback =
                    new Callback("go on with", partition, () -> recoveries.nodeAnswered(partition));
            contacts.setResponseCallback(partition, () -> context.call(callback));
            return false;
        }
        pendingRetries--;
        return true;
    }

    /// A node has answered. If an attempt waited for that, it does no longer.
    ///
    /// @return whether one did
    boolean nodeAnswered(PartitionId partition) {
        boolean waited = awaitingNode.get(partition.rank());
        awaitingNode.clear(partition.rank());
        return waited;
    }

    /// The wait for another attempt, if there is one, is called off.
    void cancelRetry(PartitionId partition) {
        if (retries.cancel(partition)) {
            pendingRetries--;
        } else if (nodeAnswered(partition)) {
            contacts.clearResponseCallback(partition);
            pendingRetries--;
        }
    }

    /// Whether any partition waits for another attempt.
    boolean areToBeRetried() {
        return pendingRetries > 0;
    }

    /// How many attempts are over.
    int over() {
        return over;
    }

    /// How many of them succeeded.
    int successes() {
        return successes;
    }
}
