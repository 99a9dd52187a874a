package io.faultline.scenario.preset;

import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;

import java.util.List;
import java.util.Optional;

/// Adds the conditional settings of a preset to a scenario's protocol: the preset's `withClients`
/// member settings if the scenario has a workload, and a cooldown of zero if recovery uses
/// failover. Values that are already set are kept.
final class ImpliedSettings {
    private static final String KIND = "kind";
    private static final String LEADERSHIP = "leadership";
    private static final String RECOVERY = "recovery";
    private static final String STRATEGY = "strategy";

    private ImpliedSettings() {}

    /// @param protocol the scenario's protocol, merged with that of the preset
    static Mapping add(Mapping protocol, Mapping preset, Mapping scenario) {
        var served =
                scenario.get("workload").isPresent() ? withClients(protocol, preset) : protocol;
        return withoutCooldown(served, preset);
    }

    /// A scenario with its own `members`, or with another kind of leadership, is left unmodified.
    private static Mapping withClients(Mapping protocol, Mapping preset) {
        var usual = childMapping(preset, "protocol").flatMap(it -> kind(it, LEADERSHIP));
        return preset.get("withClients")
                .filter(_ -> usual.equals(kind(protocol, LEADERSHIP)))
                .map(members -> protocol.completed("members", members))
                .orElse(protocol);
    }

    /// Defaults the cooldown to zero: none of the real systems delays a failover because an earlier
    /// one succeeded.
    private static Mapping withoutCooldown(Mapping protocol, Mapping preset) {
        return childMapping(protocol, RECOVERY)
                .filter(recovery -> kind(recovery, STRATEGY).equals(Optional.of("failover")))
                .map(recovery -> {
                    var none = new Scalar(preset.place(), "0s", Yaml.Type.TEXT);
                    var strategy = expandShorthand(recovery.get(STRATEGY).orElseThrow());
                    return protocol.with(
                            RECOVERY,
                            recovery.with(STRATEGY, strategy.completed("cooldown", none)));
                })
                .orElse(protocol);
    }

    /// `failover` is short for `{ kind: failover }`.
    private static Mapping expandShorthand(Yaml part) {
        return part instanceof Mapping mapping
                ? mapping
                : new Mapping(part.place(), List.of()).completed(KIND, part);
    }

    private static Optional<String> kind(Mapping parent, String key) {
        return parent.get(key)
                .flatMap(part -> expandShorthand(part).get(KIND))
                .filter(Scalar.class::isInstance)
                .map(kind -> ((Scalar) kind).text());
    }

    private static Optional<Mapping> childMapping(Mapping parent, String key) {
        return parent.get(key).filter(Mapping.class::isInstance).map(Mapping.class::cast);
    }
}
