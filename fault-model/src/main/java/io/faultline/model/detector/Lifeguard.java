package io.faultline.model.detector;

import io.faultline.model.Require;
import io.faultline.model.Setting;

/// The settings of Lifeguard, an extension of [Swim] that reduces false suspicions by letting a
/// member allow for being slow itself.
///
/// Source: Dadgar, Phillips & Currey, _Lifeguard: local health awareness for more accurate failure
/// detection_, 2017; details as in
/// [memberlist](https://github.com/hashicorp/memberlist/blob/master/state.go), with which it was
/// measured: the timeout before indirect probes is not scaled, and a member that gets a response
/// sends its next probe on the regular schedule.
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
