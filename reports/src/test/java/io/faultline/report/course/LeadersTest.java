package io.faultline.report.course;

import static io.faultline.report.diagnosis.Reigns.n;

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
        var both = Reigns.of(5).elects(100, 1, 0, 1, 2, 3, 4).elects(200, 2, 2, 3, 4);
        assertThat(of(both).leader()).contains(new Lead(n(2), 2));
        assertThat(of(both).leads()).containsExactly(new Lead(n(0), 1), new Lead(n(2), 2));
        assertThat(of(both).isFollowed(new Lead(n(0), 1))).isTrue();
        assertThat(of(both.elects(300, 3, 1)).isFollowed(new Lead(n(0), 1))).isFalse();
    }

    @Test
    void aLeaderLosesItsMajorityWhenFollowersJoinANewElection() {
        var reigns = Reigns.of(5).elects(100, 1, 0, 1, 2, 3, 4).fails(200, 2, 1).fails(220, 3, 2);
        assertThat(of(reigns).leader()).isPresent();
        assertThat(of(reigns.fails(300, 4, 3)).leader()).isEmpty();
    }

    @Test
    void aMemberThatIsDownOrPausedNeitherLeadsNorFollows() {
        var paused = Reigns.of(3).elects(100, 1, 0, 1, 2).says(200, 0, new NodePaused(n(0)));
        assertThat(of(paused).leader()).isEmpty();
        assertThat(of(paused.says(300, 0, new NodeResumed(n(0)))).leader()).isPresent();
        assertThat(of(paused.says(400, 0, new NodeCrashed(n(0)))).leads()).isEmpty();
        var far = Reigns.of(3).elects(100, 1, 0, 1, 2).says(200, 0, new LeadOutOfReach(n(0)));
        assertThat(of(far).leader()).isEmpty();
        assertThat(of(far.says(300, 0, new LeadInReach(n(0)))).leader()).isPresent();
        var alone = Reigns.of(3).elects(100, 1, 0, 1);
        assertThat(of(alone.says(200, 1, new NodeCrashed(n(1)))).leader()).isEmpty();
    }
}
