package io.faultline.model.fault;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Turn;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.function.BiPredicate;

/// Lets the episodes of a run happen one at a time. An episode is a group of faults, which begins
/// with its first fault, and only once the system has [recovered][RecoveryWatch] from the one
/// before and has passed an [Audit]. Any fault may cause a restart, which would repair damage in
/// memory.
@Entity
public class Episodes {
    /// For how long the next episode in order has precedence over those whose triggers come first,
    /// beyond the period of rare writes.
    private static final long PRECEDENCE_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long POLL_NANOS = Duration.ofMillis(50).toNanos();

    /// With less of chaos left after an episode, the load may end before the recovery shows.
    private static final long MIN_RECOVERY_NANOS = Duration.ofSeconds(5).toNanos();

    /// For how long a prolonged chaos waits for any trigger.
    private static final long MAX_IDLE_NANOS = Duration.ofSeconds(5).toNanos();

    private final RecoveryWatch recovery;
    private final Audit audit;

    private boolean isAuditDue;
    private long chaosEnd;
    private long lastBlocked;
    private final SequencedSet<Integer> waiting = new LinkedHashSet<>();
    private OptionalInt current = OptionalInt.empty();

    /// When an episode could first have begun after the current one.
    private OptionalLong readySince = OptionalLong.empty();

    /// Decides when one fault of an episode may be injected.
    public final class Gate {
        private final int episode;
        private final boolean isFirst;

        private Gate(int episode, boolean isFirst) {
            this.episode = episode;
            this.isFirst = isFirst;
        }

        /// Whether the fault may be injected now. If so, its episode has begun.
        public boolean tryEnter() {
            return Kronos.currentTime() < chaosEnd
                    && (current.equals(OptionalInt.of(episode)) || isFirst && tryBegin(episode));
        }

        /// Runs an action as soon as the fault may be injected, but not before a time or after
        /// chaos.
        public void enterFrom(long time, Runnable action) {
            if (time < chaosEnd) {
                Kronos.after(
                        Math.max(0, time - Kronos.currentTime()),
                        Turn.FAULT.ofNobody(),
                        () -> Episodes.this.poll(this, action));
            }
        }

        /// The fault will end at this time.
        public void lastsUntil(long time) {
            recovery.awaitFrom(time);
            if (!isAuditDue && !waiting.isEmpty()) {
                isAuditDue = true;
                scheduleAudit();
            }
        }

        @Override
        public String toString() {
            return "episode " + episode;
        }
    }

    /// @param areReplicas whether two hosts run the same program
    public Episodes(
            SimTime chaosStart,
            SimTime chaosEnd,
            BiPredicate<String, String> areReplicas,
            Audit audit) {
        this.audit = audit;
        this.chaosEnd = chaosEnd.nanos();
        recovery = new RecoveryWatch(chaosStart.nanos(), areReplicas, !audit.findsMissingWrites());
    }

    /// Adds a fault to an episode.
    @NonEvent
    public Gate add(int episode) {
        if (waiting.isEmpty()) {
            recovery.start();
            Kronos.after(
                    chaosEnd - Kronos.currentTime(),
                    Turn.FAULT.ofNobody(),
                    () -> this.watchLastRecovery());
        }

        return new Gate(episode, waiting.add(episode));
    }

    /// Whether some episode has not begun.
    @NonEvent
    public boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    @NonEvent
    public boolean hasFaultAfter(SimTime time) {
        return recovery.settledAt() > time.nanos();
    }

    /// Whether more chaos would let a further episode begin, or show the recovery from the last
    /// one. It is asked about once a second.
    ///
    /// @param patience how long the system may take to recover from an episode
    @NonEvent
    public boolean needsTime(SimTime time, Duration patience) {
        long now = time.nanos();
        long sinceFault = now - recovery.settledAt();
        if (waiting.isEmpty()) {
            return sinceFault < MIN_RECOVERY_NANOS;
        }
        if (sinceFault < 0 || !isReady(now)) {
            lastBlocked = now;
            return sinceFault < patience.toNanos();
        }
        // The calls of the remaining episodes may never come.
        return now - Math.max(lastBlocked, recovery.settledAt())
                < MAX_IDLE_NANOS + recovery.longestPeriod();
    }

    private boolean isReady(long now) {
        return recovery.hasRecovered(now) && !isAuditDue && audit.hasPassed();
    }

    /// Ends chaos before the time that the constructor was given.
    @NonEvent
    public void endChaos() {
        chaosEnd = Kronos.currentTime();
        this.watchLastRecovery();
    }

    public void poll(Gate gate, Runnable action) {
        if (gate.tryEnter()) {
            action.run();
        } else {
            gate.enterFrom(Kronos.currentTime() + POLL_NANOS, action);
        }
    }

    private void scheduleAudit() {
        Kronos.after(POLL_NANOS, Turn.FAULT.ofNobody(), () -> this.auditOnceRecovered());
    }

    public void auditOnceRecovered() {
        if (Kronos.currentTime() >= chaosEnd) {
            return;
        }
        if (recovery.hasRecovered(Kronos.currentTime())) {
            isAuditDue = false;
            audit.request(recovery.settledAt());
        } else {
            scheduleAudit();
        }
    }

    /// From the end of chaos on, keeps the trace's [IncompleteRecovery] up to date.
    public void watchLastRecovery() {
        if (current.isEmpty()) {
            return;
        }
        // A redelivery needs no load.
        boolean hadLoad = chaosEnd - recovery.settledAt() >= MIN_RECOVERY_NANOS;
        var due = recovery.dueRedeliveries();
        var remainder =
                hadLoad
                        ? recovery.remainder(current.getAsInt())
                        : new IncompleteRecovery(current.getAsInt(), List.of(), List.of(), due);
        var trace = Simulation.current("an episode").trace();
        new Annotation<>(trace.get(0), remainder).attachTo(trace);
        if (hadLoad ? !recovery.hasRecovered(Kronos.currentTime()) : !due.isEmpty()) {
            Kronos.after(POLL_NANOS, Turn.FAULT.ofNobody(), () -> this.watchLastRecovery());
        }
    }

    private boolean tryBegin(int episode) {
        long now = Kronos.currentTime();
        if (!waiting.contains(episode) || !isReady(now)) {

            return false;
        }
        readySince = OptionalLong.of(readySince.orElse(now));
        if (waiting.getFirst() != episode) {
            if (now - readySince.getAsLong()
                    < PRECEDENCE_NANOS + audit.roundNanos().orElseGet(recovery::longestPeriod)) {
                return false;
            }
            waiting.addLast(waiting.getFirst());
        }
        recovery.beginEpisode(now);
        waiting.remove(episode);
        current = OptionalInt.of(episode);
        readySince = OptionalLong.empty();
        return true;
    }

    @Override
    public String toString() {
        return "faults";
    }
}
