package io.faultline.model.leadership;

import io.faultline.model.membership.LeaderOrder;
import io.faultline.model.membership.MembershipView;
import io.faultline.model.membership.MembershipView.Lead;

import java.util.Optional;

/// A rule that picks the leader from a membership view, for [ViewOrder] leadership. Each member has
/// its own instance of the same rule.
abstract sealed class ViewLeaderRule {

    protected Optional<Lead> lastLeader = Optional.empty();

    /// Returns the leader of a view, if there is one.
    ///
    /// @param now the time on the calling member's clock, in nanoseconds
    abstract Optional<Lead> leaderOf(MembershipView view, long now);

    /// The most recent result.
    Optional<Lead> lastLeader() {
        return lastLeader;
    }

    /// Allows the same view to be evaluated again, after it yielded no leader.
    void allowReevaluation() {}

    /// Picks the first member in a fixed order.
    static final class First extends ViewLeaderRule {
        private final LeaderOrder order;

        First(LeaderOrder order) {
            this.order = order;
        }

        @Override
        Optional<Lead> leaderOf(MembershipView view, long now) {
            lastLeader = Optional.of(view.leader(order)).filter(lead -> lead.member() >= 0);
            return lastLeader;
        }
    }

    /// Keeps the winner of a ring election for as long as it stays in the view.
    static final class Found extends ViewLeaderRule {

        /// Records the winner of the election.
        void recordWinner(Lead found) {
            lastLeader = Optional.of(found);
        }

        @Override
        Optional<Lead> leaderOf(MembershipView view, long now) {
            lastLeader = lastLeader.filter(lead -> isStillMember(lead, view));
            return lastLeader;
        }
    }

    /// Whether a leader is still in a view, and has not rejoined in that view.
    private static boolean isStillMember(Lead lead, MembershipView view) {
        return view.contains(lead.member())
                && (lead.sinceViewNumber() == view.number()
                        || view.changeFromPrevious().joined().stream()
                                .noneMatch(join -> join.member() == lead.member()));
    }

    /// Elects the member with the lowest id when the leader is lost. If the previous election was
    /// too recent, there is no leader until the next change.
    static final class Elected extends ViewLeaderRule {
        private final long cooldownNanos;
        private Optional<Long> lastElectionAt = Optional.empty();
        private long lastEvaluatedView;

        Elected(long cooldownNanos) {
            this.cooldownNanos = cooldownNanos;
        }

        @Override
        Optional<Lead> leaderOf(MembershipView view, long now) {
            if (view.number() == lastEvaluatedView) {
                return lastLeader;
            }
            lastEvaluatedView = view.number();
            if (lastLeader.filter(lead -> isStillMember(lead, view)).isPresent()) {
                return lastLeader;
            }
            boolean isTooSoon =
                    lastElectionAt.filter(before -> now - before < cooldownNanos).isPresent();
            lastLeader =
                    Optional.of(
                                    new Lead(
                                            view.leader(LeaderOrder.SORTED_ID).member(),
                                            view.number()))
                            .filter(lead -> lead.member() >= 0 && !isTooSoon);
            lastElectionAt = lastLeader.isPresent() ? Optional.of(now) : lastElectionAt;
            return lastLeader;
        }

        @Override
        void allowReevaluation() {
            lastEvaluatedView = 0;
        }
    }
}
