package io.faultline.model.recovery;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Turn;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.MemberObserved.Brake;
import io.faultline.model.observation.MemberObserved.RecoveryHeldBack;
import io.faultline.model.observation.Observed.LockCollided;
import io.faultline.model.observation.Observed.LockGranted;
import io.faultline.model.observation.Observed.LockRefused;
import io.faultline.model.observation.Observed.LockReleased;
import io.faultline.model.observation.Observed.LockReserved;
import io.faultline.model.observation.Observed.LockTimedOut;
import io.faultline.model.observation.Observed.LockWithdrawn;
import io.faultline.model.recovery.RecoverySettings.InProgress;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The part of a controller that admits recoveries by the rules of [RecoveryLock]: it has them wait
/// no longer than they may, and observes what becomes of them.
///
/// Where there are [RecoveryThrottle], recoveries wait until nothing holds them back, however long
/// that takes.
final class Permits {

    private final RecoverySettings settings;
    private final RecoveryLock lock;
    private final Deadlines waits;
    private final CoordinatorContext context;
    private final Callback arbitration;
    private final Optional<RecoveryThrottle> brakes;
    private final Map<PartitionId, Brake> heldBack = new HashMap<>(); // never iterated
    private Optional<Timer> nextCall = Optional.empty();
    private boolean released;

    /// @param brakes what holds recoveries back, if anything does
    /// @param timedOut what is done when a recovery has waited too long
    /// @param arbitrate what is done when all who contend have come
    Permits(
            RecoverySettings settings,
            int partitions,
            Optional<RecoveryThrottle> brakes,
            CoordinatorContext context,
            Consumer<PartitionId> timedOut,
            Runnable arbitrate) {
        this.settings = settings;
        this.lock =
                new RecoveryLock(
                        settings.maxConcurrent(), settings.contention(), brakes.isPresent());
        this.brakes = brakes;
        this.waits = new Deadlines(context, partitions, "give up", timedOut);
        this.context = context;
        this.arbitration = new Callback("arbitrate", "permits", arbitrate);
    }

    /// A recovery asks for a permit.
    ///
    /// @return whether it has one now; if not, it may get one later
    boolean request(PartitionId partition, boolean quorum) {
        switch (lock.request(partition, quorum, Kronos.currentTime())) {
            case RecoveryLock.Granted() -> {
                Kronos.observe(new LockReserved(partition));
                Kronos.observe(new LockGranted(partition, Duration.ZERO));
                return true;
            }
            case RecoveryLock.Waits() -> {
                Kronos.observe(new LockReserved(partition));
                if (brakes.isEmpty()) {
                    settings.lockTimeout()
                            .ifPresent(most -> waits.start(partition, most.toNanos()));
                }
            }
            case RecoveryLock.Contends(var first) -> {
                Kronos.observe(new LockReserved(partition));
                if (first) {
                    Kronos.after(0, Turn.SAMPLING.ofNobody(), () -> context.call(arbitration));
                }
            }
            case RecoveryLock.Refused(var cause) ->
                    Kronos.observe(new LockRefused(partition, cause));
        }
        return false;
    }

    /// Whether some wait since all permits are taken.
    boolean areTooFew() {
        return !lock.hasPermit() && lock.hasWaiters();
    }

    /// Whether some wait until nothing holds them back.
    boolean areHeldBack() {
        return brakes.isPresent() && lock.hasWaiters();
    }

    /// Gives permits to those who wait and are held back by nothing.
    ///
    /// @param granted what those do who get a permit
    void callWaiters(Consumer<PartitionId> granted) {
        do {
            released = false;
            for (var partition : lock.waiters()) {
                call(partition, granted);
            }
        } while (released);
        callAgainInTime();
    }

    private void call(PartitionId partition, Consumer<PartitionId> granted) {
        long now = Kronos.currentTime();
        var brake =
                lock.hasPermit()
                        ? brakes.orElseThrow().blockingLimit(partition, now)
                        : Optional.of(Brake.CLUSTER);
        if (brake.isPresent()) {
            if (heldBack.put(partition, brake.get()) != brake.get()) {
                Kronos.observe(new RecoveryHeldBack(partition, brake.get()));
            }
            return;
        }
        heldBack.remove(partition);
        serve(lock.call(partition));
        brakes.orElseThrow().onRecoveryStarted(partition, now);
        granted.accept(partition);
    }

    private void callAgainInTime() {
        long wait = brakes.orElseThrow().nanosUntilNextStart(Kronos.currentTime());
        if (wait > 0 && lock.hasWaiters() && !nextCall.map(Timer::isPending).orElse(false)) {
            var call = new Callback("go on with", "those held back", () -> {});
            nextCall =
                    Optional.of(
                            Kronos.timer(wait, Turn.TIMER.ofNobody(), () -> context.call(call)));
        }
    }

    /// Ends a contention.
    ///
    /// @param granted what those do who get a permit
    /// @param collided what those do who get none
    void arbitrate(Consumer<PartitionId> granted, Consumer<PartitionId> collided) {
        var arbitration = lock.arbitrate();
        for (var partition : arbitration.contenders()) {
            if (arbitration.granted()) {
                Kronos.observe(new LockGranted(partition, Duration.ZERO));
                granted.accept(partition);
            } else {
                Kronos.observe(new LockCollided(partition, arbitration.contenders().size()));
                collided.accept(partition);
            }
        }
    }

    /// A recovery has waited too long.
    ///
    /// @return whether it was still waiting
    boolean giveUp(PartitionId partition) {
        boolean waited = lock.giveUp(partition);
        if (waited) {
            Kronos.observe(new LockTimedOut(partition));
        }
        return waited;
    }

    /// A recovery that may wait for a permit needs none any more.
    ///
    /// @return whether it was waiting
    boolean withdraw(PartitionId partition) {
        boolean waited = lock.giveUp(partition);
        if (waited) {
            waits.cancel(partition);
            heldBack.remove(partition);
            Kronos.observe(new LockWithdrawn(partition));
        }
        return waited;
    }

    /// A recovery gives its permit back.
    ///
    /// @return the one that gets it, if any waits
    Optional<PartitionId> release(PartitionId partition) {
        var next = lock.release(partition);
        brakes.ifPresent(held -> held.onRecoveryEnded(partition));
        released = true;
        Kronos.observe(new LockReleased(partition));
        return next.map(this::serve);
    }

    private PartitionId serve(RecoveryLock.Served served) {
        waits.cancel(served.partition());
        var waited = Duration.ofNanos(Kronos.currentTime() - served.since());
        Kronos.observe(new LockGranted(served.partition(), waited));
        return served.partition();
    }

    /// Whether a recovery has a permit or may get one.
    boolean isReserved(PartitionId partition) {
        return lock.isReserved(partition);
    }

    /// Whether any has or may get one.
    boolean areReserved() {
        return lock.reservations() > 0;
    }

    /// How many recoveries count as being in progress when the quorum is judged.
    int inProgress() {
        return settings.inProgress() == InProgress.HOLDERS ? lock.holders() : lock.reservations();
    }
}
