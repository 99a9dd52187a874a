package io.faultline.model.entity;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Timer;
import io.faultline.model.Require;
import io.faultline.model.detector.Finding;
import io.faultline.model.detector.HeartbeatDetector;
import io.faultline.model.detector.HeartbeatSettings;
import io.faultline.model.detector.HeartbeatTimeout;
import io.faultline.model.detector.IntervalModel;
import io.faultline.model.detector.MissedHeartbeats;
import io.faultline.model.detector.PhiAccrual;
import io.faultline.model.detector.Tolerance;
import io.faultline.model.detector.watch.Coordinator;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Suspects the peers whose heartbeats stop, declares them failed, and states these
/// [beliefs][Belief] for its entity. It measures silence by the node's monotonic clock. After a
/// pause or long work, it first handles the messages that have waited.
public final class FailureDetector<T extends NodeEntity> {
    /// The number of intervals from which phi accrual estimates, as in Akka and Cassandra.
    private static final int PHI_WINDOW = 1000;

    private final Incarnation owner;
    private final HeartbeatDetector rule;
    private final PeerMap<Watch> watches = new PeerMap<>();

    /// The result of [#live]; null if it has changed since it was last asked for.
    private List<T> live;

    private PeerTask<T> onFailure = _ -> {};
    private boolean readmits;
    private int quorumSize;
    private int liveCount;

    private final class Watch {
        final T peer;
        final Tolerance tolerance = rule.tolerance();
        Belief belief = Belief.HEALTHY;
        long lastHeard = now();
        boolean hasWaitedForInbox;
        boolean isForgotten;
        long checkAt;
        Timer check;

        /// Null unless the peer has missed a barrier, and has not arrived since.
        Object report;

        Watch(T peer) {
            this.peer = peer;
            tolerance.begin(lastHeard);
        }
    }

    private FailureDetector(NodeEntity entity, List<T> peers, HeartbeatDetector rule) {
        owner = NodeEntity.incarnationOf(entity);
        this.rule = rule;
        owner.beliefs().useDetector();
        peers.forEach(this::watch);
    }

    /// Watches peers with a fixed silence for each belief.
    public static <T extends NodeEntity> FailureDetector<T> timeout(
            NodeEntity owner, List<T> peers, Duration suspect, Duration failure) {
        Require.positive("suspect", suspect);
        if (suspect.compareTo(failure) > 0) {
            throw new IllegalArgumentException(
                    "suspect must not exceed failure; got %s and %s"
                            .formatted(
                                    SimTime.format(suspect.toNanos()),
                                    SimTime.format(failure.toNanos())));
        }
        NodeEntity.hostOf(owner).deployment().silences().noteTimeout(failure);
        // The rule itself reads neither the interval of heartbeats nor that of checks.
        return new FailureDetector<>(
                owner,
                peers,
                new HeartbeatTimeout(suspect.dividedBy(2), suspect, failure, suspect));
    }

    /// Watches peers, and declares one failed when this many heartbeats in a row are missing.
    public static <T extends NodeEntity> FailureDetector<T> missedHeartbeats(
            NodeEntity owner, List<T> peers, Duration heartbeat, int misses) {
        return new FailureDetector<>(
                owner, peers, new MissedHeartbeats(misses, Optional.empty(), every(heartbeat)));
    }

    /// Watches peers, and declares one failed when its silence has a probability of 10 to the power
    /// of −`threshold`, under a normal distribution of its recent intervals.
    ///
    /// @param minDeviation the least standard deviation that is assumed
    /// @param pause is added to the mean interval
    public static <T extends NodeEntity> FailureDetector<T> phiAccrual(
            NodeEntity owner,
            List<T> peers,
            Duration heartbeat,
            double threshold,
            Duration minDeviation,
            Duration pause) {
        return new FailureDetector<>(
                owner,
                peers,
                new PhiAccrual(
                        threshold,
                        IntervalModel.NORMAL,
                        PHI_WINDOW,
                        minDeviation,
                        pause,
                        Optional.empty(),
                        every(heartbeat)));
    }

    private static HeartbeatSettings every(Duration heartbeat) {
        return new HeartbeatSettings(heartbeat, Duration.ZERO, Duration.ZERO, new Coordinator());
    }

    /// Sets what runs, as a separate event, for each peer that is declared failed.
    public FailureDetector<T> onFailure(PeerTask<T> task) {
        onFailure = task;
        return this;
    }

    /// Also declares a peer failed that has missed a round of a barrier, and has not arrived again
    /// within a time. Its heartbeats do not help it.
    public FailureDetector<T> confirm(Barrier<T> barrier, Duration time) {
        EventLoop.nanos("the time of a confirmation", time);
        barrier.report(
                peer -> noteMiss(peer, time),
                peer -> {
                    if (isLive(peer)) {
                        watchOf(peer).report = null;
                    }
                });
        return this;
    }

    private void noteMiss(T peer, Duration confirmation) {
        var watch = watchOf(peer);
        if (!isLive(peer) || watch.report != null) {
            return;
        }
        var report = new Object();
        watch.report = report;
        owner.loop()
                .schedule(
                        confirmation,
                        () ->
                                owner.loop()
                                        .run(
                                                "failure detector",
                                                () -> {
                                                    if (report.equals(watch.report)
                                                            && !watch.isForgotten) {
                                                        watch.check.cancel();
                                                        declareFailed(watch);
                                                    }
                                                }));
    }

    /// Lets a heartbeat alone make a failed peer healthy again.
    public FailureDetector<T> readmit() {
        readmits = true;
        return this;
    }

    /// Makes it state whether at least this many of its peers are [live][#live].
    public FailureDetector<T> quorum(int size) {
        Require.atLeast(1, "the size of a quorum", size);
        quorumSize = size;
        owner.host().deployment().silences().noteQuorum(size);
        stateQuorum();
        return this;
    }

    /// Takes a new or failed peer for healthy, and measures its silence from now on.
    public void watch(T peer) {
        forget(peer);
        var watch = new Watch(peer);
        watches.put(positionOf(peer), watch);
        owner.beliefs().expect(NodeEntity.hostOf(peer));
        admit(watch);
    }

    private void admit(Watch watch) {
        liveCount++;
        live = null;
        owner.beliefs().state(watch.peer, Belief.HEALTHY);
        stateQuorum();
        checkAt(watch, watch.lastHeard + watch.tolerance.suspicion());
    }

    /// Stops watching a peer, as when it leaves or the entity no longer leads. A suspicion of it is
    /// withdrawn.
    public void unwatch(T peer) {
        forget(peer);
        owner.beliefs().stateSuspicion(peer, false);
    }

    private void forget(T peer) {
        var watch = watchOf(peer);
        if (watch == null) {
            return;
        }
        watches.put(positionOf(peer), null);
        watch.isForgotten = true;
        if (watch.belief != Belief.FAILED) {
            watch.check.cancel();
            liveCount--;
            live = null;
        }
    }

    /// Records a heartbeat, which withdraws a suspicion.
    ///
    /// @return false if the peer is not watched, or stays declared failed until [#watch] is called
    public boolean heard(T peer) {
        var watch = watchOf(peer);
        if (watch == null) {
            return false;
        }
        owner.beliefs().noteSignOfLife(NodeEntity.hostOf(peer));
        boolean hasFailed = watch.belief == Belief.FAILED;
        if (hasFailed && !readmits) {
            return false;
        }
        watch.lastHeard = now();
        watch.tolerance.heard(watch.lastHeard);
        watch.belief = Belief.HEALTHY;
        if (hasFailed) {
            admit(watch);
            return true;
        }
        owner.beliefs().stateSuspicion(peer, watch.report != null);
        long due = watch.lastHeard + watch.tolerance.suspicion();
        if (due < watch.checkAt) {
            watch.check.cancel();
            checkAt(watch, due);
        }
        return true;
    }

    /// Whether a peer is watched, and not declared failed.
    public boolean isLive(T peer) {
        var watch = watchOf(peer);
        return watch != null && watch.belief != Belief.FAILED;
    }

    /// The peers that are [live][#isLive], in the order of the scenario.
    public List<T> live() {
        if (live == null) {
            live =
                    watches.values()
                            .filter(it -> it.belief != Belief.FAILED)
                            .map(it -> it.peer)
                            .sorted()
                            .toList();
        }
        return live;
    }

    /// Whether as many peers are live as [#quorum] asks for.
    public boolean hasQuorum() {
        if (quorumSize == 0) {
            throw new EntityRuleError(
                    "this failure detector has no quorum; set its size with quorum(size)");
        }
        return liveCount >= quorumSize;
    }

    private void stateQuorum() {
        if (quorumSize > 0) {
            owner.beliefs().stateQuorum(hasQuorum());
        }
    }

    private void checkAt(Watch watch, long time) {
        watch.checkAt = time;
        watch.check =
                owner.loop()
                        .schedule(
                                Duration.ofNanos(Math.max(0, time - now())),
                                () ->
                                        owner.loop()
                                                .run("failure detector", () -> check(watch, time)));
    }

    /// @param due when the check was meant to run
    private void check(Watch watch, long due) {
        if (watch.isForgotten || watch.checkAt != due || watch.belief == Belief.FAILED) {
            return; // It was cancelled while it waited for the busy entity.
        }
        long now = now();
        var finding = watch.tolerance.judge(now - watch.lastHeard);
        if (finding == Finding.ALIVE) {
            checkAt(watch, watch.lastHeard + watch.tolerance.suspicion());
        } else if (now > due && !watch.hasWaitedForInbox) {
            watch.hasWaitedForInbox = true;
            checkAt(watch, now);
            return;
        } else if (finding == Finding.SUSPECT) {
            watch.belief = Belief.SUSPECTED;
            owner.beliefs().stateSuspicion(watch.peer, true);
            checkAt(watch, watch.lastHeard + watch.tolerance.failure());
        } else {
            declareFailed(watch);
        }
        watch.hasWaitedForInbox = false;
    }

    private void declareFailed(Watch watch) {
        watch.belief = Belief.FAILED;
        watch.report = null;
        liveCount--;
        live = null;
        owner.beliefs().stateSuspicion(watch.peer, true);
        owner.beliefs().state(watch.peer, Belief.FAILED);
        stateQuorum();
        owner.loop().spawn("onFailure", () -> onFailure.run(watch.peer));
    }

    /// Null if the peer is not watched, or is null itself, as an unknown leader is.
    private Watch watchOf(T peer) {
        return peer == null ? null : watches.get(positionOf(peer));
    }

    private static int positionOf(NodeEntity peer) {
        return NodeEntity.hostOf(peer).position();
    }

    private long now() {
        return owner.node().clock().counted();
    }
}
