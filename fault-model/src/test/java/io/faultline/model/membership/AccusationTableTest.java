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
    private final AccusationTable hearsay = new AccusationTable(rings, 7, Optional.empty(), view);

    private Accusation accusation(int ring, long note, long round) {
        return new Accusation(ACCUSED, rings.watcher(ring, ACCUSED, view), ring, note, round);
    }

    @Test
    void anAccusationFromAWatcherIsAccepted() {
        assertThat(hearsay.hear(accusation(0, 0, 5))).isTrue();
        assertThat(hearsay.isAccused(ACCUSED)).isTrue();
        assertThat(hearsay.wanted(6, 2)).isEqualTo(ViewChange.NONE);
        assertThat(hearsay.wanted(7, 2).left()).containsExactly(ACCUSED);
    }

    @Test
    void anAccusationFromANonWatcherIsIgnored() {
        int watcher = rings.watcher(0, ACCUSED, view);
        int other =
                view.members().filter(it -> it != ACCUSED && it != watcher).findFirst().orElse(0);
        assertThat(hearsay.hear(new Accusation(ACCUSED, other, 0, 0, 5))).isFalse();
        assertThat(hearsay.isAccused(ACCUSED)).isFalse();
    }

    @Test
    void aMemberThatRefutesAnAccusationCannotBeAccusedAgainOnTheSameRing() {
        hearsay.hear(accusation(0, 0, 5));
        assertThat(hearsay.hear(new Note(ACCUSED, 1, 1))).isTrue();
        assertThat(hearsay.isAccused(ACCUSED)).isFalse();
        assertThat(hearsay.hear(accusation(0, 0, 5))).as("old").isFalse();
        assertThat(hearsay.hear(accusation(0, 1, 6))).as("on a disabled ring").isFalse();
        assertThat(hearsay.hear(accusation(1, 1, 6))).as("on another ring").isTrue();
    }

    @Test
    void moreThanHalfOfTheCommitteeDecide() {
        var leaves = new ViewChange(List.of(ACCUSED), List.of());
        var committee = view.committee(7);
        for (int i = 0; i < 3; i++) {
            hearsay.hear(new Vote(committee.get(i), 1, 7, leaves));
            hearsay.hear(new Vote(committee.get(i), 1, 7, leaves));
        }
        var outsider = view.members().filter(it -> !committee.contains(it)).findFirst().orElse(0);
        assertThat(hearsay.hear(new Vote(outsider, 1, 7, leaves))).isFalse();
        assertThat(hearsay.hear(new Vote(committee.get(3), 2, 7, leaves))).isFalse();
        assertThat(hearsay.decided(10, 3)).isEmpty();
        hearsay.hear(new Vote(committee.get(3), 1, 7, leaves));
        assertThat(hearsay.decided(9, 3)).as("too soon").isEmpty();
        assertThat(hearsay.decided(10, 3)).contains(leaves);
    }

    @Test
    void votesOfDifferentRoundsDoNotAddUp() {
        var leaves = new ViewChange(List.of(ACCUSED), List.of());
        for (int i = 0; i < 4; i++) {
            hearsay.hear(new Vote(view.committee(7).get(i), 1, i < 2 ? 7 : 14, leaves));
        }
        assertThat(hearsay.decided(20, 3)).isEmpty();
    }

    @Test
    void aJoinRequestIsAppliedToTheNextViewOnlyOnce() {
        var join = new Join(ACCUSED, 3);
        assertThat(hearsay.hear(join)).isTrue();
        var wanted = hearsay.wanted(7, 2);
        assertThat(wanted.joined()).containsExactly(join);
        hearsay.follow(view.next(wanted));
        assertThat(hearsay.hear(join)).isFalse();
        assertThat(hearsay.wanted(14, 2)).isEqualTo(ViewChange.NONE);
    }

    @Test
    void cutDetectionRemovesConcurrentlyAccusedMembersInOneViewChange() {
        var careful = new AccusationTable(rings, 7, Optional.of(new Cut(4, 2)), view);
        for (int ring = 0; ring < 4; ring++) {
            careful.hear(accusation(ring, 0, 5));
        }
        assertThat(careful.wanted(7, 2).left()).containsExactly(ACCUSED);
        int other = ACCUSED + 1;
        for (int ring = 0; ring < 3; ring++) {
            careful.hear(new Accusation(other, rings.watcher(ring, other, view), ring, 0, 5));
        }
        assertThat(careful.wanted(7, 2).left()).as("one more is about to be found").isEmpty();
        careful.hear(new Accusation(other, rings.watcher(3, other, view), 3, 0, 5));
        assertThat(careful.wanted(7, 2).left()).containsExactly(ACCUSED, other);
    }
}
