package io.faultline.report.invariant;

import io.faultline.kernel.Trace;
import io.faultline.model.observation.Observed.QuorumJudged;
import io.faultline.model.observation.Observed.QuorumLost;
import io.faultline.model.observation.Observed.QuorumRestored;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.course.Belief;
import io.faultline.report.course.Course;

/// What is said of the quorum agrees with the statuses of the partitions: how many are active, and
/// what follows from that.
final class QuorumJudgedRight {

    private final Course course;
    private final Rules rules;
    private final Breaches breaches;
    private final Belief belief;
    private boolean said = true;
    private Trace.Entry changed;

    QuorumJudgedRight(Course course, Rules rules, Breaches breaches) {
        this.course = course;
        this.rules = rules;
        this.breaches = breaches;
        belief = course.belief();
        course.on(StatusChanged.class)
                .then((entry, _) -> {
                    changed = entry;
                    course.afterwards(this::silence);
                });
        course.on(QuorumJudged.class).then(this::judged);
        course.on(QuorumLost.class).then((at, it) -> edge(at, false, it.active(), it.total()));
        course.on(QuorumRestored.class).then((at, it) -> edge(at, true, it.active(), it.total()));
    }

    /// The instant of a change of mind is over; what it means for the quorum must have been said.
    private void silence() {
        boolean holds = rules.isQuorum(belief.active(rules.census()), belief.total(rules.census()));
        if (belief.isKnown() && changed != null && said != holds) {
            breaches.add(
                    changed,
                    "the quorum was %s, but no observation reported it",
                    holds ? "restored" : "lost");
            said = holds;
        }
    }

    private void judged(Trace.Entry entry, QuorumJudged it) {
        count(entry, it.active(), it.total());
        int right = state(it.active(), it.inProgress(), it.total());
        if (it.state() != right) {
            breaches.add(
                    entry,
                    "quorum state %s was reported with %s active and %s in progress of %s; the"
                            + " correct state is %s",
                    it.state(),
                    it.active(),
                    it.inProgress(),
                    it.total(),
                    right);
        }
    }

    private int state(int active, int inProgress, int total) {
        if (rules.isQuorum(active, total)) {
            return 1;
        }
        return rules.isQuorum(active + inProgress, total) ? 2 : 3;
    }

    private void edge(Trace.Entry entry, boolean claimed, int active, int total) {
        said = claimed;
        count(entry, active, total);
        if (claimed != rules.isQuorum(active, total)) {
            breaches.add(
                    entry, "the quorum was wrongly reported as %s", claimed ? "restored" : "lost");
        }
        course.afterwards(this::silence);
    }

    private void count(Trace.Entry entry, int active, int total) {
        int rightActive = belief.active(rules.census());
        int rightTotal = belief.total(rules.census());
        // A trace of a part of the system, such as a lock alone, places no partitions.
        if (belief.isKnown() && (total != rightTotal || active != rightActive)) {
            breaches.add(
                    entry,
                    "%s of %s shards were counted as active, but the correct count is %s of %s",
                    active,
                    total,
                    rightActive,
                    rightTotal);
        }
    }
}
