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

/// Looks after a node from outside, by the rules of [HealthChecks]. It runs on the machine, but is
/// none of what the node works on, so it goes on while that is busy, paused or down.
@Entity
public class Checker {

    private static final long NEVER = -1;

    private final Node node;
    private final Answerer answerer;
    private final HealthChecks settings;
    private int asked;
    private boolean isOpen;
    private int failures;
    private long since;
    private long killedAt = NEVER;

    Checker(Answerer answerer, HealthChecks settings) {
        this.node = answerer.host();
        this.answerer = answerer;
        this.settings = settings;
    }

    /// How long after the beginning of the run it begins, in nanoseconds.
    @NonEvent
    long phase() {
        return node.phase(settings.period());
    }

    /// The node has been started, and is asked when it had time for that.
    public void nodeStarted() {
        failures = 0;
        noteReturn();
        Kronos.after(settings.grace().toNanos(), Turn.TIMER.ofNobody(), () -> this.check());
    }

    private void noteReturn() {
        if (killedAt != NEVER && node.isUp()) {
            var after = Duration.ofNanos(Kronos.currentTime() - killedAt);
            Kronos.observe(new MemberReturned(node.id(), Comeback.AT_ONCE, after));
            killedAt = NEVER;
        }
    }

    /// It is time to ask.
    public void check() {
        // The grace period also follows a start by a recovery, an operator or the end of a fault.
        long graceEnds = answerer.startedAt() + settings.grace().toNanos();
        if (graceEnds > Kronos.currentTime()) {
            failures = 0;
            Kronos.after(
                    graceEnds - Kronos.currentTime(), Turn.TIMER.ofNobody(), () -> this.check());
            return;
        }
        if (answerer.startedAt() > since) {
            failures = 0;
        }
        int number = ++asked;
        isOpen = true;
        since = Kronos.currentTime();
        noteReturn();
        if (node.isUp()) {
            answerer.asked(this, number);
        }
        Kronos.after(
                settings.timeout().toNanos(), Turn.TIMER.ofNobody(), () -> this.timeOver(number));
    }

    /// The node works.
    public void answered(int number) {
        if (isOpen && number == asked) {
            failures = 0;
            checkAgain();
        }
    }

    /// An answer has taken too long, if it has not come.
    public void timeOver(int number) {
        if (!isOpen || number != asked) {
            return;
        }
        boolean hasRestarted = answerer.startedAt() > since;
        if (hasRestarted || ++failures < settings.failures()) {
            checkAgain();
        } else {
            isOpen = false;
            kill();
        }
    }

    /// The next question follows a period after this one, or at once if that is over.
    private void checkAgain() {
        isOpen = false;
        long left = since + settings.period().toNanos() - Kronos.currentTime();
        Kronos.after(Math.max(0, left), Turn.TIMER.ofNobody(), () -> this.check());
    }

    private void kill() {
        if (node.isUp()) {
            killedAt = Kronos.currentTime();
            Kronos.observe(new SelfStopped(node.id(), SelfStopCause.CHECKS_FAILED, Reaction.EXIT));
        }
        Runnable killed = () -> {};
        node.breakDown(killed);
        Kronos.after(
                settings.restart().toNanos(), Turn.HEAL.ofNobody(), () -> this.startAgain(killed));
    }

    /// The node is started again, whatever has crashed it.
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
