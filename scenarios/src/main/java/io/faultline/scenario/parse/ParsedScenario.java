package io.faultline.scenario.parse;

import io.faultline.model.RecordCopier;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.format.Overrides;
import io.faultline.scenario.format.Parameters;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.SettingLocations;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.kind.SystemKinds;
import io.faultline.scenario.preset.ParameterValue;
import io.faultline.scenario.preset.PresetOverrides;
import io.faultline.scenario.preset.SystemSettings;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// A parsed scenario together with its YAML tree and the source position of each setting, so that
/// tools can point at a setting, or change it and parse the file again.
///
/// @param settings the settings of the real system whose preset the scenario uses, under that
///   system's own names
/// @param tree the file with the command line's overrides, before parameters and the preset are
///   expanded
/// @param folder the directory against which relative paths are resolved
public record ParsedScenario(
        Scenario scenario,
        SettingLocations places,
        Map<String, ParameterValue> settings,
        Mapping tree,
        Optional<Path> folder) {

    /// The settings of the real system, if the scenario uses a preset.
    public Optional<SystemSettings> presetSettings() {
        return places.presetName().map(preset -> new SystemSettings(preset, settings, places));
    }

    /// The setting of the real system that a name from the command line means, if any.
    public Optional<String> resolvePresetSetting(String name) {
        return ScenarioParser.OVERRIDES.resolveSetting(tree, name);
    }

    /// Locates a setting of the real system, or the reference to the configuration file that
    /// contains it. Empty if the setting has its default value.
    public Optional<Place> locateSystemSetting(String name) {
        var raw = SettingLocations.of(tree);
        return ScenarioParser.OVERRIDES
                .pathOfSystemSetting(tree, name)
                .flatMap(path -> raw.of(path.replace("\"", "")))
                .or(() -> raw.of(PresetOverrides.PRESET_PATH + ".file"))
                .filter(_ -> settings.containsKey(name));
    }

    /// The parameter that a setting consists of, as in `suspect: $timeout`.
    public Optional<String> parameterNameAt(String path) {
        return SettingLocations.of(tree).nodeAt(path).flatMap(Parameters::reference);
    }

    /// Builds the code of the scenario's programs, without progress messages.
    ///
    /// @throws io.faultline.scenario.definition.ScenarioException if something cannot be built or
    ///   started
    public ParsedScenario buildPrograms() {
        return buildPrograms(_ -> {});
    }

    /// Builds the code of the scenario's programs, or loads its entities.
    ///
    /// @param progress receives a message before a project is built
    /// @throws io.faultline.scenario.definition.ScenarioException if something cannot be built or
    ///   started
    public ParsedScenario buildPrograms(Consumer<String> progress) {
        var built = SystemKinds.of(scenario).build(this, progress);
        new RecoveredNameCheck(scenario, places, new Problems()).check();
        return RecordCopier.in(this, "scenario", built);
    }

    /// The same file with some settings changed, and built.
    ///
    /// @param changes values by name, as for `--set`; an empty one removes the setting
    /// @throws io.faultline.scenario.definition.ScenarioException if the result is invalid
    public ParsedScenario withChanges(Map<String, Optional<String>> changes) {
        var problems = new Problems();
        return new ScenarioParser()
                .read(editedTree(changes, problems), folder, problems)
                .buildPrograms();
    }

    /// The same file with further `--set` options, applied together, and built.
    ///
    /// @throws io.faultline.scenario.definition.ScenarioException if the result is invalid
    public ParsedScenario withOverrides(Map<String, String> sets) {
        var problems = new Problems();
        return new ScenarioParser()
                .read(ScenarioParser.OVERRIDES.apply(tree, sets, problems), folder, problems)
                .buildPrograms();
    }

    /// The paths of the parameters that nothing refers to after some changes.
    public List<String> unusedParametersAfter(Map<String, Optional<String>> changes) {
        return Parameters.unused(editedTree(changes, new Problems()), ScenarioParser.PARAMS)
                .stream()
                .map(name -> ScenarioParser.PARAMS + "." + name)
                .toList();
    }

    private Mapping editedTree(Map<String, Optional<String>> changes, Problems problems) {
        var edited = tree;
        for (var change : changes.entrySet()) {
            edited =
                    change.getValue().isPresent()
                            ? ScenarioParser.OVERRIDES.apply(
                                    edited,
                                    Map.of(change.getKey(), change.getValue().get()),
                                    problems)
                            : Overrides.remove(edited, change.getKey());
        }
        return edited;
    }
}
