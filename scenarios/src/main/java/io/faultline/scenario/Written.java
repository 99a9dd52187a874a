package io.faultline.scenario;

import io.faultline.scenario.format.Overrides;
import io.faultline.scenario.format.Parameters;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Places;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.preset.Amount;
import io.faultline.scenario.preset.PresetOverrides;
import io.faultline.scenario.preset.SystemSettings;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A scenario, and where its settings are written.
///
/// @param implied what a file of an older version means by saying nothing, and one of the newest
///   does not: values as in a file, by path
/// @param settings what it says of the real system whose preset it names, by the names of the
///   system
/// @param tree the file with the command line's settings, before parameters and the preset are
///   filled in
/// @param folder the directory of the files that it names
public record Written(
        Scenario scenario,
        Places places,
        Map<String, String> implied,
        Map<String, Amount> settings,
        Mapping tree,
        Optional<Path> folder) {

    /// The settings of the real system, if the scenario uses a preset.
    public Optional<SystemSettings> system() {
        return places.preset().map(preset -> new SystemSettings(preset, settings, places));
    }

    /// The setting of the real system that a name from the command line means, if any.
    public Optional<String> systemSetting(String name) {
        return ScenarioParser.OVERRIDES.setting(tree, name);
    }

    /// Where a setting of the real system is written, or the configuration file is named that has
    /// it. Empty if it is left at its default.
    public Optional<Place> placeOfSystemSetting(String name) {
        var raw = Places.of(tree);
        return ScenarioParser.OVERRIDES
                .path(tree, name)
                .flatMap(path -> raw.of(path.replace("\"", "")))
                .or(() -> raw.of(PresetOverrides.AT + ".file"))
                .filter(_ -> settings.containsKey(name));
    }

    /// The parameter that a setting consists of, as in `suspect: $timeout`.
    public Optional<String> parameter(String path) {
        return Places.of(tree).node(path).flatMap(Parameters::reference);
    }

    /// The same file with some settings changed.
    ///
    /// @param changes values by name, as for `--set`; an empty one removes the setting
    /// @throws ScenarioException if the result is invalid
    public Written with(Map<String, Optional<String>> changes) {
        var problems = new Problems();
        return new ScenarioParser().read(edited(changes, problems), folder, problems);
    }

    /// The same file with further `--set` options, applied together.
    ///
    /// @throws ScenarioException if the result is invalid
    public Written withSettings(Map<String, String> sets) {
        var problems = new Problems();
        return new ScenarioParser()
                .read(ScenarioParser.OVERRIDES.apply(tree, sets, problems), folder, problems);
    }

    /// The paths of the parameters that nothing refers to after some changes.
    public List<String> unusedAfter(Map<String, Optional<String>> changes) {
        return Parameters.unused(edited(changes, new Problems()), ScenarioParser.PARAMS).stream()
                .map(name -> ScenarioParser.PARAMS + "." + name)
                .toList();
    }

    private Mapping edited(Map<String, Optional<String>> changes, Problems problems) {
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
