package io.faultline.model.member;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.Shorthand;
import io.faultline.model.observation.MemberObserved.Reaction;
import io.faultline.model.quorum.Quorum;

import java.time.Duration;

/// Members tell each other that they are alive, and each counts those that it hears.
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

    /// Who must be heard again before a member returns.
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

    /// Whether it is so many that a member may go on.
    ///
    /// @param isOut whether it has stopped for want of others
    boolean suffices(int heard, int members, boolean isOut) {
        return isOut && until == Until.ALL ? heard == members : quorum.holds(heard, members);
    }
}
