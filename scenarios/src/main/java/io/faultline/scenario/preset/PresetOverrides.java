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
/// @param parametersKey the key of the mapping that holds the scenario's parameters
/// @param topLevelKeys the top-level keys of a scenario

public record PresetOverrides(String parametersKey, List<String> topLevelKeys) {

    /// The path of the preset in a scenario.
    public static final String PRESET_PATH = "protocol.preset";

    /// Applies settings in order, so that one may choose the preset that the next one changes.
    /// `null` removes a top-level key, and with it the parameters that have lost their last use.
    public Mapping apply(Mapping root, Map<String, String> sets, Problems problems) {
        var changed = root;
        for (var set : sets.entrySet()) {
            var name = set.getKey().strip();
            var place = Place.whole("--set " + name + "=" + set.getValue());
            var path = pathOfSystemSetting(changed, name);
            var preset = presetName(changed);
            if (isRemoval(name, set.getValue())) {
                changed = Overrides.remove(changed, name);
            } else if (path.isEmpty() && preset.isPresent() && isUnknownToScenario(changed, name)) {
                var known = new ArrayList<>(Presets.parameters(preset.get()).keySet());
                known.addAll(Parameters.names(changed, parametersKey));
                known.addAll(topLevelKeys);
                problems.add(
                        place, "unknown setting '%s'%s".formatted(name, Names.known(name, known)));
            } else {
                changed =
                        put(
                                path.isPresent() ? expandPresetShorthand(changed) : changed,
                                path.orElse(name),
                                Overrides.value(set.getValue(), place, problems),
                                place,
                                problems);
            }
        }
        return sets.entrySet().stream()
                        .anyMatch(it -> isRemoval(it.getKey().strip(), it.getValue()))
                ? removeNewlyUnusedParameters(root, changed)
                : changed;
    }

    /// As [Overrides#put], for a path that may also be the name of a parameter.
    public Mapping put(Mapping root, String path, Yaml value, Place place, Problems problems) {
        var names = Parameters.names(root, parametersKey);
        var whole = names.contains(path) ? parametersKey + "." + path : path;
        if (!whole.contains(".") && !whole.contains("[") && !topLevelKeys.contains(whole)) {
            var known = new ArrayList<>(topLevelKeys);
            known.addAll(names);
            problems.add(place, "unknown setting '%s'%s".formatted(path, Names.known(path, known)));
            return root;
        }
        return Overrides.put(
                FormerKeys.rename(root), FormerKeys.currentPath(whole), value, place, problems);
    }

    private boolean isRemoval(String name, String value) {
        return topLevelKeys.contains(name) && "null".equals(value);
    }

    private Mapping removeNewlyUnusedParameters(Mapping before, Mapping after) {
        var unused = new ArrayList<>(Parameters.unused(after, parametersKey));
        unused.removeAll(Parameters.unused(before, parametersKey));
        var pruned = after;
        for (var name : unused) {
            pruned = Overrides.remove(pruned, parametersKey + "." + name);
        }
        return pruned;
    }

    /// The path at which a setting of the system is written, or would be: its entry in `preset`, or
    /// the parameter that this entry refers to. Empty for any other name.
    public Optional<String> pathOfSystemSetting(Mapping root, String name) {
        return resolveSetting(root, name)
                .map(setting -> {
                    var entry = lastEntryFor(root, setting);
                    return entry.flatMap(it -> Parameters.reference(it.value()))
                            .map(parameter -> parametersKey + "." + parameter)
                            .orElse(
                                    "%s.\"%s\""
                                            .formatted(
                                                    PRESET_PATH,
                                                    entry.map(Entry::name).orElse(setting)));
                });
    }

    /// Resolves a name to a setting of the real system. The scenario's own names take precedence.
    public Optional<String> resolveSetting(Mapping root, String name) {
        boolean isQualified = name.startsWith(PRESET_PATH + ".");
        var own = (isQualified ? name.substring(PRESET_PATH.length() + 1) : name).replace("\"", "");
        return presetName(root)
                .filter(_ -> isQualified || isUnknownToScenario(root, name))
                .flatMap(preset ->
                        ChosenPreset.resolveParameterName(Presets.parameters(preset), own));
    }

    private boolean isUnknownToScenario(Mapping root, String name) {
        var first = name.replace("\"", "").split("[.\\[]", -1)[0];
        return !topLevelKeys.contains(first)
                && !Parameters.names(root, parametersKey).contains(name);
    }

    /// The last entry for a setting, which overrides earlier ones.
    private Optional<Entry> lastEntryFor(Mapping root, String setting) {
        var known = Presets.parameters(presetName(root).orElseThrow());
        return presetNode(root).orElseThrow() instanceof Mapping(_, var entries)
                ? entries.reversed().stream()
                        .filter(it ->
                                ChosenPreset.resolveParameterName(known, it.name())
                                        .equals(Optional.of(setting)))
                        .findFirst()
                : Optional.empty();
    }

    private Optional<String> presetName(Mapping root) {
        return presetNode(root)
                .flatMap(it -> it instanceof Mapping ? it.find("kind") : Optional.of(it))
                .map(kind ->
                        Parameters.reference(kind)
                                .flatMap(name -> root.find(parametersKey, name))
                                .orElse(kind))
                .flatMap(Yaml::textAt)
                .filter(Presets.names()::contains);
    }

    /// Expands `preset: etcd` to `preset: { kind: etcd }`.
    private static Mapping expandPresetShorthand(Mapping root) {
        return root.updateMapping(
                "protocol",
                it ->
                        it.update(
                                Presets.PRESET_KEY,
                                preset ->
                                        preset instanceof Scalar
                                                ? Mapping.of("kind", preset)
                                                : preset));
    }

    private static Optional<Yaml> presetNode(Mapping root) {
        return root.find("protocol", Presets.PRESET_KEY);
    }
}
