package io.faultline.model.recovery;

import io.faultline.model.Backoff;
import io.faultline.model.Definition;
import io.faultline.model.Probability;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Unlimited;
import io.faultline.model.balancer.Loads;

import java.time.Duration;
import java.util.Optional;

/// How failed partitions are recovered.
public record RecoverySettings(
        @Setting(value = "what an attempt consists of", byDefault = "phased") Strategy strategy,
        @Setting(value = "how long the phases take", byDefault = "{}") PhaseDurations phases,
        @Setting(value = "the probability that a phase fails, drawn at its end", byDefault = "0%")
                Probability phaseFailure,
        @Setting(value = "how long an attempt may take from its first phase on", byDefault = "30s")
                Duration timeout,
        @Setting(value = "how long the partition's node may take to answer", byDefault = "5s")
                Duration answerTimeout,
        @Setting(value = "how many recoveries may run at once", byDefault = "2") int maxConcurrent,
        @Setting(
                        value = "what happens to recoveries that come when all slots are taken",
                        byDefault = "queue")
                Contention contention,
        @Setting(
                        value =
                                "whether a majority of the partitions has to note that a recovery"
                                    + " begins (`majority`), or each step that concerns its slot"
                                    + " (`each-step`)",
                        byDefault = "none")
                Agreement agreement,
        @Setting("how long a recovery waits for a slot; as long as it takes if left out")
                Optional<Duration> lockTimeout,
        @Setting(
                        value = "what happens to a recovery that has waited too long",
                        byDefault = "put-off")
                OnLockTimeout onLockTimeout,
        @Setting(
                        value =
                                "whether a recovery whose node does not answer keeps its slot"
                                        + " although others wait for one",
                        byDefault = "false")
                boolean keepsPermit,
        @Setting(
                        value =
                                "how many attempts are made in all, by each level of the strategy;"
                                        + " `unlimited` never leaves the first level",
                        byDefault = "3")
                @Unlimited
                int attempts,
        @Setting(value = "the waits between attempts", byDefault = "{}") Backoff backoff,
        @Setting(
                        value =
                                "which partitions refuse operations during a recovery: the one that"
                                        + " has `failed`, or `all`",
                        byDefault = "failed")
                Stops stops,
        @Setting(
                        value =
                                "which nodes recoveries start: `nothing`, those that have `crashed`"
                                        + " unless it is said how long they are down, or `any` that"
                                        + " has crashed",
                        byDefault = "nothing")
                Starts starts,
        @Setting(
                        value =
                                "how recoveries that overlap share the pause of operations, where"
                                        + " they stop all",
                        byDefault = "counted")
                PauseSharing pause,
        @Setting(value = "how long operations in flight are waited for", byDefault = "5s")
                Duration pauseTimeout,
        @Setting(value = "what happens if they are in flight even then", byDefault = "proceed")
                OnPauseTimeout onPauseTimeout,
        @Setting(
                        value =
                                "which recoveries count as being in progress when the quorum is"
                                        + " judged",
                        byDefault = "holders-and-waiters")
                InProgress inProgress,
        @Setting(value = "when queued recoveries are started", byDefault = "every-return")
                Drain drain,
        @Setting(
                        value =
                                "whether partitions that were left to an operator because there was"
                                        + " no quorum are recovered once there is one",
                        byDefault = "false")
                boolean requeueEscalated,
        @Setting(
                        "over how many survivors the entities of a failed partition are spread, the"
                                + " next ones by rank; over all if left out")
                Optional<Integer> spread,
        @Setting(value = "how much of a partition comes back at a time", byDefault = "whole")
                Scope scope,
        @Setting("what it costs to move entities; if left out, nothing")
                Optional<TransferSettings> transfer,
        @Setting(
                        value =
                                "whether `rebalancing` is the time of one round of ⌈log₂ P⌉, as in"
                                        + " a butterfly of P partitions",
                        byDefault = "false")
                boolean rebalancingPerRound,
        @Setting(
                        "how recoveries are throttled to protect the rest of the system; if left"
                                + " out, not at all")
                Optional<BrakeSettings> brakes) {

    /// The value of [#attempts] that stands for `unlimited`.
    public static final int UNLIMITED = Integer.MAX_VALUE;

    public RecoverySettings {
        Require.atLeast(1, "maxConcurrent", maxConcurrent);
        Require.atLeast(1, "attempts", attempts);
        if (brakes.isPresent() && contention == Contention.COLLIDE) {
            throw new IllegalArgumentException(
                    "brakes have recoveries wait in line, so contention must be queue");
        }
        spread.ifPresent(each -> Require.atLeast(1, "spread", each));
        lockTimeout.ifPresent(each -> Require.notNegative("lockTimeout", each));
        Require.notNegative("pauseTimeout", pauseTimeout);
        if (strategy.failover()
                .filter(failover -> failover.promote().min() >= timeout.toNanos())
                .isPresent()) {
            throw new IllegalArgumentException(
                    "timeout must be longer than a standby takes to be promoted, or else no"
                            + " failover succeeds");
        }
        Require.positive("timeout", timeout);
        Require.positive("answerTimeout", answerTimeout);
    }

    /// How long recoveries may be held back until the last of so many begins.
    public Duration longestHold(int recoveries) {
        return brakes.map(it -> it.longest(recoveries)).orElse(Duration.ZERO);
    }

    /// Whether [#scope] means anything.
    public boolean hasScope() {
        return strategy.levels(this).stream().anyMatch(Level::movesEntities);
    }

    /// How often the time of a phase passes before it is over.
    public int rounds(RecoveryPhase phase, int partitions) {
        return phase == RecoveryPhase.REBALANCING && rebalancingPerRound
                ? Loads.butterflyRounds(partitions)
                : 1;
    }

    /// Who has to agree to what a controller does about recoveries.
    public enum Agreement {
        @Definition("the controller alone decides")
        NONE,
        @Definition(
                "a majority of all partitions has to note it. So a controller that is cut off from"
                        + " them, or that they no longer obey, recovers none")
        MAJORITY,
        @Definition(
                "a majority of all partitions has to note each step, which takes effect one round"
                    + " trip later: what the quorum allows, a request for a permit, and the return"
                    + " of one")
        EACH_STEP
    }

    /// What becomes of recoveries that come when there are not permits enough.
    public enum Contention {
        @Definition("recoveries wait in the order in which they came")
        QUEUE,
        @Definition(
                "if more recoveries come at one instant than there are permits, all of these"
                        + " attempts fail, as when several proposers outbid each other")
        COLLIDE
    }

    /// When recoveries that were put off are started, provided that there is a quorum.
    public enum Drain {
        @Definition(
                "whenever a partition becomes healthy again, for whatever reason, and when a"
                        + " recovery has been given up")
        EVERY_RETURN,
        @Definition(
                "only when a recovery has succeeded. A quorum that comes back otherwise goes"
                        + " unnoticed")
        AFTER_SUCCESS
    }

    /// Which recoveries count as being in progress when the quorum is judged.
    public enum InProgress {
        @Definition("recoveries that run and those that wait for their turn")
        HOLDERS_AND_WAITERS,
        @Definition("recoveries that run")
        HOLDERS
    }

    /// What becomes of a recovery that has waited for its turn too long.
    public enum OnLockTimeout {
        @Definition("the recovery is put off like one without a quorum")
        PUT_OFF,
        @Definition("the attempt has failed, and the recovery tries again later")
        RETRY
    }

    /// What a recovery does when operations are still in flight at the end of the pause time.
    public enum OnPauseTimeout {
        @Definition("the recovery goes ahead, and is marked as inconsistent")
        PROCEED,
        @Definition("the attempt fails")
        ABORT
    }

    /// How recoveries that overlap share the pause of operations.
    public enum PauseSharing {
        @Definition(
                "the first recovery to enter begins the pause, later ones wait along, and the last"
                        + " one to leave ends it")
        COUNTED,
        @Definition(
                "a single flag: a recovery that finds it set does not wait, and the first one to"
                        + " leave clears it for all")
        FLAG
    }

    /// Which nodes recoveries start, by way of something that runs on their machines: a supervisor,
    /// or an operator of Kubernetes.
    public enum Starts {
        @Definition("no node: it stays down until its fault is over, or an operator starts it")
        NOTHING,
        @Definition("nodes that have crashed, unless the fault says how long they are down")
        CRASHED,
        @Definition(
                "nodes that have crashed, even if the fault says how long they are down; that is"
                        + " then the latest end")
        ANY;

        /// Whether they start any node.
        boolean isAny() {
            return this != NOTHING;
        }

        /// Whether they start nodes before the time at which these were to start by themselves.
        public boolean isEarly() {
            return this == ANY;
        }
    }

    /// Who refuses operations while a partition is recovered.
    public enum Stops {
        @Definition("the partition that has failed, if it can be told: all others go on")
        FAILED,
        @Definition(
                "all partitions. Operations in flight are waited for before the recovery begins")
        ALL
    }
}
