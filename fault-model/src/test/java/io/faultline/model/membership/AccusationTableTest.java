package io.faultline.model.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.membership.MembershipGossip.Accusation;
import io.faultline.model.membership.MembershipGossip.Join;
import io.faultline.model.membership.MembershipGossip.Note;
import io.faultline.model.membership.MembershipGossip.Vote;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

/// What a member believes of what it hears.
class AccusationTableTest {

    private static final int ACCUSED = 4;

    private final MembershipView view = MembershipView.first(10);
    private final MonitoringRings rings = new MonitoringRings(10, 5, 1);
    private final AccusationTable table = new AccusationTable(rings, 7, Optional.empty(), view);

    private int monitorOf(int ring, int member) {
        return view.members()
                .filter(it -> rings.monitoredMember(ring, it, view) == member)
                .findFirst()
                .orElseThrow();
    }

    private Accusation accusation(int ring, long note, long round) {
        return new Accusation(ACCUSED, monitorOf(ring, ACCUSED), ring, note, round);
    }

    @Test
    void anAccusationFromAWatcherIsAccepted() {
        assertThat(table.apply(accusation(0, 0, 5))).isTrue();
        assertThat(table.isAccused(ACCUSED)).isTrue();
        assertThat(table.proposedChange(6, 2)).isEqualTo(ViewChange.NONE);
        assertThat(table.proposedChange(7, 2).left()).containsExactly(ACCUSED);
    }

    @Test
    void anAccusationFromANonWatcherIsIgnored() {
        int watcher = monitorOf(0, ACCUSED);
        int other =
                view.members().filter(it -> it != ACCUSED && it != watcher).findFirst().orElse(0);
        assertThat(table.apply(new Accusation(ACCUSED, other, 0, 0, 5))).isFalse();
        assertThat(table.isAccused(ACCUSED)).isFalse();
    }

    @Test
    void aMemberThatRefutesAnAccusationCannotBeAccusedAgainOnTheSameRing() {
        table.apply(accusation(0, 0, 5));
        assertThat(table.apply(new Note(ACCUSED, 1, 1))).isTrue();
        assertThat(table.isAccused(ACCUSED)).isFalse();
        assertThat(table.apply(accusation(0, 0, 5))).as("old").isFalse();
        assertThat(table.apply(accusation(0, 1, 6))).as("on a disabled ring").isFalse();
        assertThat(table.apply(accusation(1, 1, 6))).as("on another ring").isTrue();
    }

    @Test
    void aViewChangeNeedsVotesFromAMajorityOfTheCommittee() {
        var leaves = new ViewChange(List.of(ACCUSED), List.of());
        var committee = view.committee(7);
        for (int i = 0; i < 3; i++) {
            table.apply(new Vote(committee.get(i), 1, 7, leaves));
            table.apply(new Vote(committee.get(i), 1, 7, leaves));
        }
        var outsider = view.members().filter(it -> !committee.contains(it)).findFirst().orElse(0);
        assertThat(table.apply(new Vote(outsider, 1, 7, leaves))).isFalse();
        assertThat(table.apply(new Vote(committee.get(3), 2, 7, leaves))).isFalse();
        assertThat(table.decidedChange(10, 3)).isEmpty();
        table.apply(new Vote(committee.get(3), 1, 7, leaves));
        assertThat(table.decidedChange(9, 3)).as("too soon").isEmpty();
        assertThat(table.decidedChange(10, 3)).contains(leaves);
    }

    @Test
    void votesOfDifferentRoundsDoNotAddUp() {
        var leaves = new ViewChange(List.of(ACCUSED), List.of());
        for (int i = 0; i < 4; i++) {
            table.apply(new Vote(view.committee(7).get(i), 1, i < 2 ? 7 : 14, leaves));
        }
        assertThat(table.decidedChange(20, 3)).isEmpty();
    }

    @Test
    void aJoinRequestIsAppliedToTheNextViewOnlyOnce() {
        var join = new Join(ACCUSED, 3);
        assertThat(table.apply(join)).isTrue();
        var wanted = table.proposedChange(7, 2);
        assertThat(wanted.joined()).containsExactly(join);
        table.installView(view.successor(wanted));
        assertThat(table.apply(join)).isFalse();
        assertThat(table.proposedChange(14, 2)).isEqualTo(ViewChange.NONE);
    }

    @Test
    void cutDetectionRemovesConcurrentlyAccusedMembersInOneViewChange() {
        var careful = new AccusationTable(rings, 7, Optional.of(new Cut(4, 2)), view);
        for (int ring = 0; ring < 4; ring++) {
            careful.apply(accusation(ring, 0, 5));
        }
        assertThat(careful.proposedChange(7, 2).left()).containsExactly(ACCUSED);
        int other = ACCUSED + 1;
        for (int ring = 0; ring < 3; ring++) {
            careful.apply(new Accusation(other, monitorOf(ring, other), ring, 0, 5));
        }
        assertThat(careful.proposedChange(7, 2).left())
                .as("one more is about to be found")
                .isEmpty();
        careful.apply(new Accusation(other, monitorOf(3, other), 3, 0, 5));
        assertThat(careful.proposedChange(7, 2).left()).containsExactly(ACCUSED, other);
    }
}
