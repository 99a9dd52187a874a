package io.faultline.model.leadership;

import io.faultline.model.membership.LeaderOrder;
import io.faultline.model.membership.MembershipView;
import io.faultline.model.membership.MembershipView.Lead;

import java.util.Optional;

/// A rule that picks the leader from a membership view, for [ViewOrder] leadership. Each member has
/// its own instance of the same rule.
sealed interface ViewLeaderRule {

    /// Returns the leader of a view, if there is one.
    ///
    /// @param now the time on the calling member's clock, in nanoseconds
    Optional<Lead> of(MembershipView view, long now);

    /// The most recent result.
    Optional<Lead> last();

    /// Allows the same view to be evaluated again, after it yielded no leader.
    void askAgain();

    /// Picks the first member in a fixed order.
    final class First implements ViewLeaderRule {
        private final LeaderOrder order;
        private Optional<Lead> last = Optional.empty();

        First(LeaderOrder order) {
            this.order = order;
        }

        @Override
        public Optional<Lead> of(MembershipView view, long now) {
            last = Optional.of(view.lead(order)).filter(lead -> lead.member() >= 0);
            return last;
        }

        @Override
        public Optional<Lead> last() {
            return last;
        }

        @Override
        public void askAgain() {}
    }

    /// Keeps the winner of a ring election for as long as it stays in the view.
    final class Found implements ViewLeaderRule {
        private Optional<Lead> last = Optional.empty();

        /// Records the winner of the election.
        void lead(Lead found) {
            last = Optional.of(found);
        }

        @Override
        public Optional<Lead> of(MembershipView view, long now) {
            last = last.filter(lead -> isStillThere(lead, view));
            return last;
        }

        @Override
        public Optional<Lead> last() {
            return last;
        }

        @Override
        public void askAgain() {}
    }

    /// Whether a leader is still in a view, and has not rejoined in that view.
    private static boolean isStillThere(Lead lead, MembershipView view) {
        return view.contains(lead.member())
                && (lead.since() == view.number()
                        || view.change().joined().stream()
                                .noneMatch(join -> join.member() == lead.member()));
    }

    /// Elects the member with the lowest id when the leader is lost. If the previous election was
    /// too recent, there is no leader until the next change.
    final class Elected implements ViewLeaderRule {
        private final long pause;
        private Optional<Lead> last = Optional.empty();
        private Optional<Long> at = Optional.empty();
        private long considered;

        Elected(long pause) {
            this.pause = pause;
        }

        @Override
        public Optional<Lead> of(MembershipView view, long now) {
            if (view.number() == considered) {
                return last;
            }
            considered = view.number();
            if (last.filter(lead -> isStillThere(lead, view)).isPresent()) {
                return last;
            }
            boolean isTooSoon = at.filter(before -> now - before < pause).isPresent();
            last =
                    Optional.of(new Lead(view.lead(LeaderOrder.SORTED_ID).member(), view.number()))
                            .filter(lead -> lead.member() >= 0 && !isTooSoon);
            at = last.isPresent() ? Optional.of(now) : at;
            return last;
        }

        @Override
        public Optional<Lead> last() {
            return last;
        }

        @Override
        public void askAgain() {
            considered = 0;
        }
    }
}
