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

    private static final int VIEWS = 10_000;

    private static ViewChange left(Integer... members) {
        return new ViewChange(List.of(members), List.of());
    }

    private static int[] leads(LeaderOrder order) {
        var members = new BitSet();
        members.set(0, 10);
        int[] leads = new int[10];
        for (long view = 1; view <= VIEWS; view++) {
            leads[order.first(members, view)]++;
        }
        return leads;
    }

    @Test
    void ringHashOrderMakesEachOfTenMembersLeaderInATenthOfTheViews() {
        assertThat(IntStream.of(leads(LeaderOrder.RING_HASH)))
                .allMatch(times -> times >= 0.09 * VIEWS && times <= 0.11 * VIEWS);
    }

    @Test
    void sortedIdOrderMakesTheLowestIdLeaderInEveryView() {
        assertThat(leads(LeaderOrder.SORTED_ID)).startsWith(VIEWS, 0, 0);
    }

    @Test
    void leaderAndCommitteeDoNotDependOnTheOrderOfViewChanges() {
        var one = MembershipView.first(10).next(left(3)).next(left(7));
        var other = MembershipView.first(10).next(left(7)).next(left(3));
        for (var order : LeaderOrder.values()) {
            assertThat(one.lead(order).member()).isEqualTo(other.lead(order).member());
        }
        assertThat(one.committee(7)).isEqualTo(other.committee(7)).hasSize(7);
    }

    @Test
    void aLeaderKeepsItsTermUntilItLeavesOrRejoins() {
        var first = MembershipView.first(4);
        assertThat(first.next(left(2)).lead(LeaderOrder.SORTED_ID)).isEqualTo(new Lead(0, 1));
        assertThat(first.next(left(0)).lead(LeaderOrder.SORTED_ID)).isEqualTo(new Lead(1, 2));
        var anew = new ViewChange(List.of(), List.of(new Join(0, 1)));
        assertThat(first.next(anew).lead(LeaderOrder.SORTED_ID)).isEqualTo(new Lead(0, 2));
    }

    @Test
    void anEmptyViewHasNoLeader() {
        var empty = MembershipView.first(2).next(left(0, 1));
        assertThat(empty.lead(LeaderOrder.RING_HASH).member()).isNegative();
        assertThat(empty.lead(LeaderOrder.SORTED_ID).member()).isNegative();
        assertThat(empty.committee(7)).isEmpty();
    }

    @Test
    void viewsWithTheSameNumberAreOrderedConsistently() {
        var one = MembershipView.first(4).next(left(1));
        var other = MembershipView.first(4).next(left(2));
        var smaller = MembershipView.first(4).next(left(0, 3));
        assertThat(one.isAfter(other)).isNotEqualTo(other.isAfter(one));
        assertThat(one.isAfter(smaller)).isTrue();
        assertThat(smaller.isAfter(one)).isFalse();
        assertThat(one.isAfter(one)).isFalse();
    }
}
