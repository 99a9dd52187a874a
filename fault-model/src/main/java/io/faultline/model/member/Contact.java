package io.faultline.model.member;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.Shorthand;
import io.faultline.model.observation.MemberObserved.Reaction;
import io.faultline.model.quorum.Quorum;

import java.time.Duration;

/// Settings for a member's quorum check. Members send heartbeats to each other, and a member that
/// hears from too few of them fences itself.
@Shorthand("reaction")
public record Contact(
        @Setting("what a member does when it hears from too few members") Reaction reaction,
        @Setting(
                        value = "the interval at which each member sends heartbeats to all others",
                        byDefault = "1s")
                Duration heartbeat,
        @Setting(
                        value = "a member that is silent for longer than this is not counted",
                        byDefault = "5s")
                Duration silence,
        @Setting(
                        value = "how many members a member must hear from, including itself",
                        byDefault = "strict-majority")
                Quorum quorum,
        @Setting(
                        value = "which members it must hear from again before it resumes",
                        byDefault = "quorum")
                Until until) {

    /// Which members must be heard again before a member resumes.
    public enum Until {
        @Definition("enough members for a quorum")
        QUORUM,
        @Definition("all other members")
        ALL
    }

    public Contact {
        if (!heartbeat.isPositive() || heartbeat.compareTo(silence) >= 0) {
            throw new IllegalArgumentException("0 < heartbeat < silence must hold");
        }
    }

    /// Whether the member hears from enough members to serve.
    ///
    /// @param isOut whether the member has already stopped for lack of a quorum
    boolean hasQuorum(int heard, int members, boolean isOut) {
        return isOut && until == Until.ALL ? heard == members : quorum.holds(heard, members);
    }
}
