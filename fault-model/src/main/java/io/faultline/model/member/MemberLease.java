package io.faultline.model.member;

import io.faultline.model.Setting;
import io.faultline.model.Shorthand;
import io.faultline.model.observation.MemberObserved.Reaction;

import java.time.Duration;

/// Settings for a lease that each member must keep renewing with the coordinator in order to serve.
/// The member times the lease on its own clock, from the moment of its request.
@Shorthand("reaction")
public record MemberLease(
        @Setting("what a member does when its lease expires") Reaction reaction,
        @Setting(value = "the interval at which a member renews its lease", byDefault = "2s")
                Duration renew,
        @Setting(
                        value = "the duration of a lease, measured from the member's request",
                        byDefault = "9s")
                Duration lasts) {

    public MemberLease {
        if (reaction == Reaction.PAUSE) {
            throw new IllegalArgumentException(
                    "the reaction to leaseOver must not be pause: a paused member waits for others"
                            + " to return, so pause applies only to noQuorum");
        }
        if (!renew.isPositive() || renew.compareTo(lasts) >= 0) {
            throw new IllegalArgumentException("0 < renew < lasts must hold for a lease");
        }
    }
}
