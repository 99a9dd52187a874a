package io.faultline.model.entity;

import io.faultline.kernel.Timer;
import io.faultline.model.Require;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.recovery.RecoveryLock;
import io.faultline.model.recovery.RecoverySettings.Contention;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;

/// Recovers failed peers in named phases, and states for its entity which phase each is in. By
/// default, any number recover at once, and each has one attempt.
public final class Recovery<T extends NodeEntity> {
    /// The phase that is stated between two attempts.
    private static final String BACKOFF = "backoff";

    /// A wait for a condition needs a timeout, so it is repeated.
    private static final Duration LONG_WAIT = Duration.ofDays(1);

    private final Incarnation owner;
    private final SequencedMap<String, PeerTask<T>> phases = new LinkedHashMap<>();
    private final Map<T, Progress> recovering = new HashMap<>(); // looked up, never iterated
    private final Map<PartitionId, Signal> waiters = new HashMap<>(); // looked up, never iterated
    private final RetryDelay delay;
    private RecoveryLock permits = new RecoveryLock(Integer.MAX_VALUE, Contention.QUEUE);
    private int attempts = 1;
    private BooleanSupplier hasQuorum = () -> true;
    private Optional<Duration> deadline = Optional.empty();
    private Operations paused = new Operations();

    /// The recovery of one peer.
    private static final class Progress {
        boolean isCancelled;

        /// That of its present attempt or wait; null between these.
        EventLoop.Limit limit;
    }

    public Recovery(NodeEntity owner) {
        this.owner = NodeEntity.incarnationOf(owner);
        delay = new RetryDelay(this.owner);
    }

    /// Adds a phase. The attempt fails if it throws [CallTimeoutException] or a checked exception.
    public Recovery<T> phase(String name, PeerTask<T> task) {
        if (BACKOFF.equals(name)
                || phases.putIfAbsent(NodeEntity.requireLabel(name), task) != null) {
            throw new EntityRuleError(
                    "a recovery already has the phase '%s'; choose another name".formatted(name));
        }
        return this;
    }

    /// Limits the attempts that run at once. The others wait in order; a backoff holds no permit.
    public Recovery<T> concurrency(int limit) {
        Require.atLeast(1, "concurrency", limit);
        if (!recovering.isEmpty()) {
            throw new EntityRuleError(
                    "the concurrency of a recovery cannot change while one runs; set it in the"
                            + " constructor");
        }
        permits = new RecoveryLock(limit, Contention.QUEUE);
        return this;
    }

    /// Sets how often a recovery is tried before it gives up.
    public Recovery<T> attempts(int limit) {
        Require.atLeast(1, "attempts", limit);
        attempts = limit;
        return this;
    }

    /// Waits after a failed attempt: first for `base`, then twice as long each time, up to `cap`.
    public Recovery<T> backoff(Duration base, Duration cap) {
        delay.grow(base, cap);
        return this;
    }

    /// Draws each backoff uniformly from zero to its full length.
    public Recovery<T> jitter() {
        delay.addJitter();
        return this;
    }

    /// Fails an attempt that has not ended this long after it began: its RPC, `sleep` or `await`
    /// then throws [CallTimeoutException].
    public Recovery<T> deadline(Duration limit) {
        Require.positive("deadline", limit);
        deadline = Optional.of(limit);
        return this;
    }

    /// Lets no attempt begin until a condition is true, such as `detector::hasQuorum`. One that has
    /// begun goes on.
    public Recovery<T> requireQuorum(BooleanSupplier condition) {
        hasQuorum = condition;
        return this;
    }

    /// Refuses new operations during each attempt, which first waits for those in flight.
    public Recovery<T> pause(Operations operations) {
        paused = operations;
        return this;
    }

    /// Ends the recovery of a peer at its present wait, as when the peer has returned by itself.
    ///
    /// @return false if the peer is not being recovered
    public boolean cancel(T peer) {
        var progress = recovering.get(peer);
        if (progress == null || progress.isCancelled) {
            return false;
        }
        progress.isCancelled = true;
        owner.beliefs().state(peer, Belief.FAILED);
        var turn = waiters.remove(idOf(peer));
        if (turn != null) {
            permits.withdraw(idOf(peer));
            turn.raise();
        }
        if (progress.limit != null) {
            progress.limit.end();
        }
        return true;
    }

    /// Recovers a peer, and waits until that has ended.
    ///
    /// @return false if every attempt has failed, it was cancelled, or the peer is already being
    ///   recovered
    public boolean run(T peer) {
        if (phases.isEmpty()) {
            throw new EntityRuleError("a recovery has no phase; add one with phase(name, task)");
        }
        var progress = new Progress();
        if (recovering.putIfAbsent(peer, progress) != null) {
            return false;
        }
        owner.beliefs().state(peer, Belief.FAILED);
        boolean hasRecovered = attempt(peer, progress);
        for (int failed = 1;
                !hasRecovered && failed < attempts && !progress.isCancelled;
                failed++) {
            owner.beliefs().stateRecovery(peer, BACKOFF);
            var pause = delay.after(failed);
            hasRecovered =
                    succeeds(progress, Optional.empty(), () -> owner.loop().sleep(pause))
                            && attempt(peer, progress);
        }
        // The code that cancelled it may have taken the peer back already.
        if (!progress.isCancelled) {
            owner.beliefs().state(peer, hasRecovered ? Belief.HEALTHY : Belief.FAILED);
        }
        recovering.remove(peer);
        return hasRecovered;
    }

    private boolean attempt(T peer, Progress progress) {
        var id = idOf(peer);
        if (permits.request(id, true, 0) instanceof RecoveryLock.Waits) {
            var turn = new Signal(owner);
            waiters.put(id, turn);
            turn.await();
        }
        try {
            return succeeds(progress, Optional.empty(), () -> await(hasQuorum))
                    && succeeds(progress, deadline, () -> runPhases(peer));
        } finally {
            permits.release(id).ifPresent(next -> waiters.remove(next.partition()).raise());
        }
    }

    private void runPhases(T peer) throws Exception {
        var operations = paused;
        operations.pause();
        try {
            await(() -> operations.inFlight() == 0);
            for (var phase : phases.entrySet()) {
                owner.beliefs().stateRecovery(peer, phase.getKey());
                phase.getValue().run(peer);
                owner.loop().requireTimeLeft();
            }
        } finally {
            operations.resume();
        }
    }

    private void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            owner.loop().await(LONG_WAIT, condition);
        }
    }

    /// Whether code has returned, without a cancellation and within a time.
    private boolean succeeds(Progress progress, Optional<Duration> time, EventLoop.Code code) {
        if (progress.isCancelled) {
            return false;
        }
        var loop = owner.loop();
        var limit = loop.new Limit();
        var timer =
                time.map(it ->
                        loop.schedule(
                                it,
                                () -> {
                                    limit.end();
                                    loop.skip();
                                }));
        progress.limit = limit;
        try {
            loop.runWithin(limit, code);
            return true;
        } catch (Exception e) {
            if (!Rpc.isOutcome(e)) {
                throw Rpc.<RuntimeException>undeclared(e);
            }
            return false;
        } finally {
            timer.ifPresent(Timer::cancel);
            progress.limit = null;
        }
    }

    private static PartitionId idOf(NodeEntity peer) {
        return new PartitionId(NodeEntity.hostOf(peer).position());
    }
}
