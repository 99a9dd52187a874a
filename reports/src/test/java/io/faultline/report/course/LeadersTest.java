package io.faultline.report.course;

import static io.faultline.report.diagnosis.Reigns.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.observation.Observed.LeadInReach;
import io.faultline.model.observation.Observed.LeadOutOfReach;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodePaused;
import io.faultline.model.observation.Observed.NodeResumed;
import io.faultline.report.course.Leaders.Lead;
import io.faultline.report.diagnosis.Reigns;

import org.junit.jupiter.api.Test;

/// Who leads among five members.
class LeadersTest {

    private static Leaders of(Reigns reigns) {
        var course = new Course(reigns.trace());
        var leaders = course.leaders();
        course.read();
        return leaders;
    }

    @Test
    void theLeaderIsTheMemberThatAMajorityFollows() {
        var both = Reigns.of(5).winsElection(100, 1, 0, 1, 2, 3, 4).winsElection(200, 2, 2, 3, 4);
        assertThat(of(both).majorityLeader()).contains(new Lead(node(2), 2));
        assertThat(of(both).claimedLeaderships())
                .containsExactly(new Lead(node(0), 1), new Lead(node(2), 2));
        assertThat(of(both).hasOtherFollowers(new Lead(node(0), 1))).isTrue();
        assertThat(of(both.winsElection(300, 3, 1)).hasOtherFollowers(new Lead(node(0), 1)))
                .isFalse();
    }

    @Test
    void aLeaderLosesItsMajorityWhenFollowersJoinANewElection() {
        var reigns =
                Reigns.of(5)
                        .winsElection(100, 1, 0, 1, 2, 3, 4)
                        .losesElection(200, 2, 1)
                        .losesElection(220, 3, 2);
        assertThat(of(reigns).majorityLeader()).isPresent();
        assertThat(of(reigns.losesElection(300, 4, 3)).majorityLeader()).isEmpty();
    }

    @Test
    void aMemberThatIsDownOrPausedNeitherLeadsNorFollows() {
        var paused =
                Reigns.of(3)
                        .winsElection(100, 1, 0, 1, 2)
                        .observes(200, 0, new NodePaused(node(0)));
        assertThat(of(paused).majorityLeader()).isEmpty();
        assertThat(of(paused.observes(300, 0, new NodeResumed(node(0)))).majorityLeader())
                .isPresent();
        assertThat(of(paused.observes(400, 0, new NodeCrashed(node(0)))).claimedLeaderships())
                .isEmpty();
        var far =
                Reigns.of(3)
                        .winsElection(100, 1, 0, 1, 2)
                        .observes(200, 0, new LeadOutOfReach(node(0)));
        assertThat(of(far).majorityLeader()).isEmpty();
        assertThat(of(far.observes(300, 0, new LeadInReach(node(0)))).majorityLeader()).isPresent();
        var alone = Reigns.of(3).winsElection(100, 1, 0, 1);
        assertThat(of(alone.observes(200, 1, new NodeCrashed(node(1)))).majorityLeader()).isEmpty();
    }
}
