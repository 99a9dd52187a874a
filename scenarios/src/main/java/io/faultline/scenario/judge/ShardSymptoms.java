package io.faultline.scenario.judge;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.cluster.Topology;
import io.faultline.model.observation.DiskObserved.JournalRefused;
import io.faultline.model.observation.ElectionObserved;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodePaused;
import io.faultline.model.observation.Observed.NodeReplaced;
import io.faultline.model.observation.Observed.NodeRestarted;
import io.faultline.model.observation.Observed.NodeResumed;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.QuorumBack;
import io.faultline.model.observation.Observed.QuorumGone;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.course.Course;
import io.faultline.report.course.Leaders;
import io.faultline.report.text.Ranks;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Finds what is still wrong with the shards and the controller of a model when a run ends.
final class ShardSymptoms {

    private final FinishedRun run;
    private final ActiveFaults faults;
    private final SortedSet<PartitionId> down = new TreeSet<>();
    private final SortedSet<PartitionId> failed = new TreeSet<>();
    private final SortedSet<String> refusingJournals = new TreeSet<>();
    private final Course course;
    private final Leaders leaders;
    private boolean isControllerDown;
    private boolean isLeaderMeantToLeave;
    private boolean hasMajority = true;

    ShardSymptoms(FinishedRun run, ActiveFaults faults) {
        this.run = run;
        this.faults = faults;
        course = new Course(run.history().significant());
        leaders = course.leaders();
        course.on(PartitionDown.class).then((_, it) -> down.add(it.partition()));
        course.on(PartitionUp.class).then((_, it) -> down.remove(it.partition()));
        course.on(StatusChanged.class)
                .then((_, it) -> {
                    if (it.to() == PartitionStatus.FAILED) {
                        failed.add(it.partition());
                    } else if (it.to() == PartitionStatus.HEALTHY) {
                        failed.remove(it.partition());
                    }
                });
        course.on(NodeCrashed.class).then((_, it) -> isControllerDown |= isController(it.node()));
        course.on(NodeStopped.class).then((_, it) -> isControllerDown |= isController(it.node()));
        course.on(NodePaused.class).then((_, it) -> isControllerDown |= isController(it.node()));
        course.on(NodeRestarted.class)
                .then((_, it) -> isControllerDown &= !isController(it.node()));
        course.on(NodeResumed.class).then((_, it) -> isControllerDown &= !isController(it.node()));

        course.on(JournalRefused.class).then((_, it) -> refusingJournals.add(it.node().name()));
        course.on(NodeReplaced.class).then((_, it) -> refusingJournals.remove(it.node().name()));
        course.on(QuorumGone.class).then((_, _) -> hasMajority = false);
        course.on(QuorumBack.class).then((_, _) -> hasMajority = true);
        course.on(ElectionObserved.LeaderElected.class)
                .then((_, _) -> isLeaderMeantToLeave = false);
        course.on(ElectionObserved.LeaderSteppedDown.class)
                .then((at, _) -> isLeaderMeantToLeave = run.expects(at));
        course.read();
    }

    private static boolean isController(NodeId node) {
        return node.equals(Topology.COORDINATOR);
    }

    List<Symptom> find() {
        failed.removeIf(it -> down.contains(it) || faults.accountFor(it));
        down.removeIf(faults::accountFor);
        var symptoms = new ArrayList<Symptom>();
        if (!down.isEmpty()) {
            symptoms.add(symptom(describe(down) + " down"));
        }
        if (!failed.isEmpty()) {
            symptoms.add(symptom(describe(failed) + " up, but still declared failed"));
        }
        var unserved = unservedShards();
        if (symptoms.isEmpty() && !unserved.isEmpty()) {
            symptoms.add(
                    symptom(
                            describe(unserved)
                                    + " unavailable, and no other shard has taken over"));
        }
        if (course.has(ElectionObserved.class)) {
            // A leader that takes its turn by a rule, not by votes, needs no majority of followers.
            boolean hasLeader =
                    course.has(ElectionObserved.VoteAsked.class)
                            ? leaders.majorityLeader().isPresent()
                            : !leaders.claimedLeaderships().isEmpty();
            if (hasMajority && !hasLeader && !isLeaderMeantToLeave) {
                symptoms.add(symptom("there is no leader"));
            }
        } else if (isControllerDown && !faults.hit(Topology.COORDINATOR)) {
            symptoms.add(symptom("the controller is down"));
        }
        refusingJournals.forEach(it -> symptoms.add(symptom(it + " refuses its damaged journal")));
        if (symptoms.isEmpty() && hasMajority && !isLeaderMeantToLeave && !isControllerDown) {
            symptoms.addAll(new ProgressSymptoms(run, faults).find());
        }

        return symptoms;
    }

    private static Symptom symptom(String description) {
        return new Symptom(description, List.of(), true);
    }

    static String describe(SortedSet<PartitionId> shards) {
        return Ranks.inWords(shards) + (shards.size() == 1 ? " is" : " are");
    }

    /// Those whose data no shard serves. A fault accounts for its target only until the system
    /// could have moved that data.
    private SortedSet<PartitionId> unservedShards() {
        boolean canTakeOver =
                run.scenario().protocol().detector().isPresent()
                        && hasMajority
                        && !isControllerDown
                        && !faults.mayPreventTakeovers();
        var shards = new TreeSet<>(run.history().impact().impairedShards());
        shards.removeIf(it -> !canTakeOver && (!faults.areNone() || faults.accountFor(it)));
        return shards;
    }
}
