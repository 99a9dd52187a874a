package io.faultline.model.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.membership.MembershipGossip.Join;
import io.faultline.model.membership.MembershipView.Lead;

import org.junit.jupiter.api.Test;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/// What follows from a view, for whoever has it.
class MembershipViewTest {

    private static final int VIEW_COUNT = 10_000;

    private static ViewChange departureOf(Integer... members) {
        return new ViewChange(List.of(members), List.of());
    }

    private static int[] leaderCounts(LeaderOrder order) {
        var members = new BitSet();
        members.set(0, 10);
        int[] leads = new int[10];
        for (long view = 1; view <= VIEW_COUNT; view++) {
            leads[order.first(members, view)]++;
        }
        return leads;
    }

    @Test
    void ringHashOrderMakesEachOfTenMembersLeaderInATenthOfTheViews() {
        assertThat(IntStream.of(leaderCounts(LeaderOrder.RING_HASH)))
                .allMatch(times -> times >= 0.09 * VIEW_COUNT && times <= 0.11 * VIEW_COUNT);
    }

    @Test
    void sortedIdOrderMakesTheLowestIdLeaderInEveryView() {
        assertThat(leaderCounts(LeaderOrder.SORTED_ID)).startsWith(VIEW_COUNT, 0, 0);
    }

    @Test
    void leaderAndCommitteeDoNotDependOnTheOrderOfViewChanges() {
        var one = MembershipView.first(10).successor(departureOf(3)).successor(departureOf(7));
        var other = MembershipView.first(10).successor(departureOf(7)).successor(departureOf(3));
        for (var order : LeaderOrder.values()) {
            assertThat(one.leader(order).member()).isEqualTo(other.leader(order).member());
        }
        assertThat(one.committee(7)).isEqualTo(other.committee(7)).hasSize(7);
    }

    @Test
    void aLeaderKeepsItsTermUntilItLeavesOrRejoins() {
        var first = MembershipView.first(4);
        assertThat(first.successor(departureOf(2)).leader(LeaderOrder.SORTED_ID))
                .isEqualTo(new Lead(0, 1));
        assertThat(first.successor(departureOf(0)).leader(LeaderOrder.SORTED_ID))
                .isEqualTo(new Lead(1, 2));
        var anew = new ViewChange(List.of(), List.of(new Join(0, 1)));
        assertThat(first.successor(anew).leader(LeaderOrder.SORTED_ID)).isEqualTo(new Lead(0, 2));
    }

    @Test
    void anEmptyViewHasNoLeader() {
        var empty = MembershipView.first(2).successor(departureOf(0, 1));
        assertThat(empty.leader(LeaderOrder.RING_HASH).member()).isNegative();
        assertThat(empty.leader(LeaderOrder.SORTED_ID).member()).isNegative();
        assertThat(empty.committee(7)).isEmpty();
    }

    @Test
    void viewsWithTheSameNumberAreOrderedConsistently() {
        var one = MembershipView.first(4).successor(departureOf(1));
        var other = MembershipView.first(4).successor(departureOf(2));
        var smaller = MembershipView.first(4).successor(departureOf(0, 3));
        assertThat(one.supersedes(other)).isNotEqualTo(other.supersedes(one));
        assertThat(one.supersedes(smaller)).isTrue();
        assertThat(smaller.supersedes(one)).isFalse();
        assertThat(one.supersedes(one)).isFalse();
    }
}
