package io.faultline.model.detector;

import io.faultline.model.Require;
import io.faultline.model.Setting;

/// How members of [Swim] take into account that it may be themselves who are ill.
///
/// Source: Dadgar, Phillips & Currey, _Lifeguard: local health awareness for more accurate failure
/// detection_, 2017; details as in
/// [memberlist](https://github.com/hashicorp/memberlist/blob/master/state.go), with which it was
/// measured: helpers are asked after the same time as ever, and who has an answer asks the next
/// question when it was due anyway.
public record Lifeguard(
        @Setting(
                        value =
                                "the largest factor by which a member lengthens its response"
                                        + " timeout when it suspects that it is itself slow"
                                        + " (Lifeguard's local health multiplier)",
                        byDefault = "8")
                int health,
        @Setting(
                        value =
                                "the factor by which a suspicion lasts longer if only one member"
                                        + " holds it",
                        byDefault = "6")
                int longest,
        @Setting(
                        value =
                                "whether a probe to a suspected member tells it about the suspicion"
                                        + " first",
                        byDefault = "true")
                boolean buddy) {

    static final Lifeguard NONE = new Lifeguard(1, 1, false);

    public Lifeguard {
        Require.atLeast(1, "health", health);
        Require.atLeast(1, "longest", longest);
    }
}
