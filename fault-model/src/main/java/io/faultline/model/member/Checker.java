package io.faultline.model.member;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Node;
import io.faultline.model.observation.MemberObserved.Comeback;
import io.faultline.model.observation.MemberObserved.MemberReturned;
import io.faultline.model.observation.MemberObserved.Reaction;
import io.faultline.model.observation.MemberObserved.SelfStopCause;
import io.faultline.model.observation.MemberObserved.SelfStopped;

import java.time.Duration;

/// An external liveness probe for one node, like the kubelet's, configured by [HealthChecks]. It
/// kills and restarts the node after too many consecutive timeouts. It runs outside the node's work
/// queue, so it continues while the node is busy, paused or down.
@Entity
public class Checker {

    private static final long NEVER = -1;

    private final Node node;
    private final Answerer answerer;
    private final HealthChecks settings;
    private int probeCount;
    private boolean isProbePending;
    private int consecutiveFailures;
    private long probeStartedAt;
    private long killedAt = NEVER;

    Checker(Answerer answerer, HealthChecks settings) {
        this.node = answerer.host();
        this.answerer = answerer;
        this.settings = settings;
    }

    /// The offset of this checker's start from the start of the run, in nanoseconds.
    @NonEvent
    long phase() {
        return node.phase(settings.period());
    }

    /// Schedules the first probe for the end of the grace period.
    public void nodeStarted() {
        consecutiveFailures = 0;
        observeReturn();
        Kronos.after(settings.grace().toNanos(), Turn.TIMER.ofNobody(), () -> this.check());
    }

    private void observeReturn() {
        if (killedAt != NEVER && node.isUp()) {
            var after = Duration.ofNanos(Kronos.currentTime() - killedAt);
            Kronos.observe(new MemberReturned(node.id(), Comeback.AT_ONCE, after));
            killedAt = NEVER;
        }
    }

    /// Sends the next probe.
    public void check() {
        // The grace period also follows a start by a recovery, an operator or the end of a fault.
        long graceEnds = answerer.startedAt() + settings.grace().toNanos();
        if (graceEnds > Kronos.currentTime()) {
            consecutiveFailures = 0;
            Kronos.after(
                    graceEnds - Kronos.currentTime(), Turn.TIMER.ofNobody(), () -> this.check());
            return;
        }
        if (answerer.startedAt() > probeStartedAt) {
            consecutiveFailures = 0;
        }
        int number = ++probeCount;
        isProbePending = true;
        probeStartedAt = Kronos.currentTime();
        observeReturn();
        if (node.isUp()) {
            answerer.asked(this, number);
        }
        Kronos.after(
                settings.timeout().toNanos(), Turn.TIMER.ofNobody(), () -> this.timeOver(number));
    }

    /// Handles a response to a probe.
    public void answered(int number) {
        if (isProbePending && number == probeCount) {
            consecutiveFailures = 0;
            scheduleNextProbe();
        }
    }

    /// Counts a failure if the probe is still unanswered.
    public void timeOver(int number) {
        if (!isProbePending || number != probeCount) {
            return;
        }
        boolean hasRestarted = answerer.startedAt() > probeStartedAt;
        if (hasRestarted || ++consecutiveFailures < settings.failures()) {
            scheduleNextProbe();
        } else {
            isProbePending = false;
            killNode();
        }
    }

    /// Schedules the next probe one period after the last, or now if that time has passed.
    private void scheduleNextProbe() {
        isProbePending = false;
        long left = probeStartedAt + settings.period().toNanos() - Kronos.currentTime();
        Kronos.after(Math.max(0, left), Turn.TIMER.ofNobody(), () -> this.check());
    }

    private void killNode() {
        if (node.isUp()) {
            killedAt = Kronos.currentTime();
            Kronos.observe(new SelfStopped(node.id(), SelfStopCause.CHECKS_FAILED, Reaction.EXIT));
        }
        Runnable killed = () -> {};
        node.breakDown(killed);
        Kronos.after(
                settings.restart().toNanos(), Turn.HEAL.ofNobody(), () -> this.startAgain(killed));
    }

    /// Restarts the node, whatever crashed it.
    public void startAgain(Runnable killed) {
        node.repaired(killed);
        node.restart();
        this.nodeStarted();
    }

    @Override
    public String toString() {
        return node + ".health-checks";
    }
}
