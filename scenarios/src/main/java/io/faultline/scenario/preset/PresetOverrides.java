package io.faultline.scenario.preset;

import io.faultline.scenario.format.FormerKeys;
import io.faultline.scenario.format.Names;
import io.faultline.scenario.format.Overrides;
import io.faultline.scenario.format.Parameters;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Entry;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Applies `--set` overrides from the command line to a scenario's YAML tree. If the scenario uses
/// a preset, an override may use the real system's name for a setting: `--set
/// broker.session.timeout.ms=12000`.
///
/// @param parameters the key of the mapping that holds the scenario's parameters
/// @param keys the top-level keys of a scenario
/// @param formerKeys the former keys of renamed settings
public record PresetOverrides(String parameters, List<String> keys, FormerKeys formerKeys) {

    /// The path of the preset in a scenario.
    public static final String AT = "protocol.preset";

    /// Applies settings in order, so that one may choose the preset that the next one changes.
    /// `null` removes a top-level key, and with it the parameters that have lost their last use.
    public Mapping apply(Mapping root, Map<String, String> sets, Problems problems) {
        var changed = root;
        for (var set : sets.entrySet()) {
            var name = set.getKey().strip();
            var place = Place.whole("--set " + name + "=" + set.getValue());
            var path = path(changed, name);
            var preset = preset(changed);
            if (isRemoval(name, set.getValue())) {
                changed = Overrides.remove(changed, name);
            } else if (path.isEmpty() && preset.isPresent() && isForeign(changed, name)) {
                var known = new ArrayList<>(Presets.parameters(preset.get()).keySet());
                known.addAll(Parameters.names(changed, parameters));
                known.addAll(keys);
                problems.add(
                        place, "unknown setting '%s'%s".formatted(name, Names.known(name, known)));
            } else {
                changed =
                        Overrides.put(
                                path.isPresent() ? withKind(changed) : changed,
                                path.orElse(name),
                                Overrides.value(set.getValue(), place, problems),
                                place,
                                parameters,
                                keys,
                                formerKeys,
                                problems);
            }
        }
        return sets.entrySet().stream()
                        .anyMatch(it -> isRemoval(it.getKey().strip(), it.getValue()))
                ? withoutNewlyUnused(root, changed)
                : changed;
    }

    private boolean isRemoval(String name, String value) {
        return keys.contains(name) && "null".equals(value);
    }

    private Mapping withoutNewlyUnused(Mapping before, Mapping after) {
        var unused = new ArrayList<>(Parameters.unused(after, parameters));
        unused.removeAll(Parameters.unused(before, parameters));
        var pruned = after;
        for (var name : unused) {
            pruned = Overrides.remove(pruned, parameters + "." + name);
        }
        return pruned;
    }

    /// The path at which a setting of the system is written, or would be: its entry in `preset`, or
    /// the parameter that this entry refers to. Empty for any other name.
    public Optional<String> path(Mapping root, String name) {
        return setting(root, name)
                .map(setting -> {
                    var entry = entry(root, setting);
                    return entry.flatMap(it -> Parameters.reference(it.value()))
                            .map(parameter -> parameters + "." + parameter)
                            .orElse(
                                    "%s.\"%s\""
                                            .formatted(AT, entry.map(Entry::name).orElse(setting)));
                });
    }

    /// Resolves a name to a setting of the real system. The scenario's own names take precedence.
    public Optional<String> setting(Mapping root, String name) {
        boolean isQualified = name.startsWith(AT + ".");
        var own = (isQualified ? name.substring(AT.length() + 1) : name).replace("\"", "");
        return preset(root)
                .filter(_ -> isQualified || isForeign(root, name))
                .flatMap(preset -> ChosenPreset.meant(Presets.parameters(preset), own));
    }

    private boolean isForeign(Mapping root, String name) {
        var first = name.replace("\"", "").split("[.\\[]", -1)[0];
        return !keys.contains(first) && !Parameters.names(root, parameters).contains(name);
    }

    /// The last entry for a setting, which overrides earlier ones.
    private Optional<Entry> entry(Mapping root, String setting) {
        var known = Presets.parameters(preset(root).orElseThrow());
        return written(root).orElseThrow() instanceof Mapping(_, var entries)
                ? entries.reversed().stream()
                        .filter(it ->
                                ChosenPreset.meant(known, it.name()).equals(Optional.of(setting)))
                        .findFirst()
                : Optional.empty();
    }

    private Optional<String> preset(Mapping root) {
        return written(root)
                .flatMap(it -> it instanceof Mapping ? below(it, "kind") : Optional.of(it))
                .map(kind ->
                        Parameters.reference(kind)
                                .flatMap(name -> root.get(parameters).flatMap(p -> below(p, name)))
                                .orElse(kind))
                .map(kind -> kind instanceof Scalar scalar ? scalar.text() : "")
                .filter(Presets.names()::contains);
    }

    /// Expands `preset: etcd` to `preset: { kind: etcd }`.
    private static Mapping withKind(Mapping root) {
        return written(root).orElseThrow() instanceof Scalar kind
                        && root.get("protocol").orElseThrow() instanceof Mapping protocol
                ? root.with(
                        "protocol",
                        protocol.with(
                                Presets.KEY,
                                new Mapping(kind.place(), List.of()).completed("kind", kind)))
                : root;
    }

    private static Optional<Yaml> written(Mapping root) {
        return root.get("protocol").flatMap(protocol -> below(protocol, Presets.KEY));
    }

    private static Optional<Yaml> below(Yaml node, String key) {
        return node instanceof Mapping mapping ? mapping.get(key) : Optional.empty();
    }
}
