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

    private static VoteTally tallyWithVotes(int yes, int no) {
        var poll = tally(7);
        for (int member = 0; member < yes + no; member++) {
            poll.recordVote(member, 2, member < yes);
        }
        return poll;
    }

    @Test
    void fourMatchingVotesOfSevenDecideTheOutcome() {
        assertThat(tallyWithVotes(4, 3).decision()).contains(true);
        assertThat(tallyWithVotes(3, 4).decision()).contains(false);
        assertThat(tallyWithVotes(3, 3).decision()).isEmpty();
    }

    @Test
    void votesFromNonMembersOrFromAnotherViewAreIgnored() {
        var poll = tallyWithVotes(3, 0);
        assertThat(poll.recordVote(7, 2, true)).isEmpty();
        assertThat(poll.recordVote(3, 1, true)).isEmpty();
        assertThat(poll.recordVote(3, 3, true)).isEmpty();
        assertThat(poll.voteCount()).isEqualTo(3);
        assertThat(poll.recordVote(3, 2, true)).contains(true);
    }

    @Test
    void aMemberHasOneVoteHoweverOftenItVotes() {
        var poll = tally(7);
        for (int i = 0; i < 4; i++) {
            assertThat(poll.recordVote(5, 2, true)).isEmpty();
        }
        poll.recordVote(5, 2, false);
        assertThat(poll.voteCount()).isOne();
    }

    @Test
    void aMajorityDecidesInCommitteesOfThreeFiveSevenAndNine() {
        assertThat(List.of(1, 2, 3, 5, 7, 9).stream().map(new TolerancePlusOne()::needed))
                .containsExactly(1, 1, 2, 3, 4, 5);
    }

    @Test
    void theFirstVoteDecidesInACommitteeOfTwo() {
        assertThat(tally(2).recordVote(1, 2, false)).contains(false);
    }
}
