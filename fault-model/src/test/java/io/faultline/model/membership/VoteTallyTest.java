package io.faultline.model.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.quorum.TolerancePlusOne;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

/// A committee of seven, of whom three may lie.
class VoteTallyTest {

    private static VoteTally tally(int members) {
        return new VoteTally(
                2,
                IntStream.range(0, members).boxed().toList(),
                new TolerancePlusOne().needed(members));
    }

    private static VoteTally votes(int yes, int no) {
        var poll = tally(7);
        for (int member = 0; member < yes + no; member++) {
            poll.vote(member, 2, member < yes);
        }
        return poll;
    }

    @Test
    void fourEqualVotesDecide() {
        assertThat(votes(4, 3).decision()).contains(true);
        assertThat(votes(3, 4).decision()).contains(false);
        assertThat(votes(3, 3).decision()).isEmpty();
    }

    @Test
    void votesFromOutsideAndFromAnotherViewDoNotCount() {
        var poll = votes(3, 0);
        assertThat(poll.vote(7, 2, true)).isEmpty();
        assertThat(poll.vote(3, 1, true)).isEmpty();
        assertThat(poll.vote(3, 3, true)).isEmpty();
        assertThat(poll.votes()).isEqualTo(3);
        assertThat(poll.vote(3, 2, true)).contains(true);
    }

    @Test
    void aMemberHasOneVoteHoweverOftenItVotes() {
        var poll = tally(7);
        for (int i = 0; i < 4; i++) {
            assertThat(poll.vote(5, 2, true)).isEmpty();
        }
        poll.vote(5, 2, false);
        assertThat(poll.votes()).isOne();
    }

    @Test
    void ofThreeFiveSevenAndNineMembersAMajorityDecides() {
        assertThat(List.of(1, 2, 3, 5, 7, 9).stream().map(new TolerancePlusOne()::needed))
                .containsExactly(1, 1, 2, 3, 4, 5);
    }

    @Test
    void ofTwoMembersTheFirstVoteDecides() {
        assertThat(tally(2).vote(1, 2, false)).contains(false);
    }
}
