package io.faultline.scenario.preset;

import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;

import java.util.Optional;

/// Adds the conditional settings of a preset to a scenario's protocol: the preset's `withClients`
/// member settings if the scenario has a workload, and a cooldown of zero if recovery uses
/// failover. Values that are already set are kept.
final class ImpliedSettings {
    private static final String KIND_KEY = "kind";
    private static final String LEADERSHIP_KEY = "leadership";
    private static final String RECOVERY_KEY = "recovery";
    private static final String STRATEGY_KEY = "strategy";

    private ImpliedSettings() {}

    /// @param protocol the scenario's protocol, merged with that of the preset
    static Mapping addToProtocol(Mapping protocol, Mapping preset, Mapping scenario) {
        var served =
                scenario.get("workload").isPresent()
                        ? withMemberSettingsForClients(protocol, preset)
                        : protocol;
        return withZeroCooldownDefault(served, preset);
    }

    /// A scenario with its own `members`, or with another kind of leadership, is left unmodified.
    private static Mapping withMemberSettingsForClients(Mapping protocol, Mapping preset) {
        var usual = preset.mappingAt("protocol").flatMap(it -> kindOfSetting(it, LEADERSHIP_KEY));
        return preset.get("withClients")
                .filter(_ -> usual.equals(kindOfSetting(protocol, LEADERSHIP_KEY)))
                .map(members -> protocol.completed("members", members))
                .orElse(protocol);
    }

    /// Defaults the cooldown to zero: none of the real systems delays a failover because an earlier
    /// one succeeded.
    private static Mapping withZeroCooldownDefault(Mapping protocol, Mapping preset) {
        var none = new Scalar(preset.place(), "0s");
        return protocol.updateMapping(
                RECOVERY_KEY,
                recovery ->
                        kindOfSetting(recovery, STRATEGY_KEY).equals(Optional.of("failover"))
                                ? recovery.update(
                                        STRATEGY_KEY,
                                        it -> expandShorthand(it).completed("cooldown", none))
                                : recovery);
    }

    /// `failover` is short for `{ kind: failover }`.
    private static Mapping expandShorthand(Yaml part) {
        return part instanceof Mapping mapping ? mapping : Mapping.of(KIND_KEY, part);
    }

    private static Optional<String> kindOfSetting(Mapping parent, String key) {
        return parent.get(key).flatMap(part -> expandShorthand(part).textAt(KIND_KEY));
    }
}
