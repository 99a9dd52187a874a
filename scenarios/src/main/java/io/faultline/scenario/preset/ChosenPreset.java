package io.faultline.scenario.preset;

import io.faultline.scenario.format.DataFiles;
import io.faultline.scenario.format.Names;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Entry;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.preset.config.ConfigException;
import io.faultline.scenario.preset.config.ConfigFile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The parsed value of a scenario's `preset` key: either a preset name, or a `kind` with settings
/// of the real system, as in `{ kind: patroni, ttl: 20s }`. The settings may also be read from the
/// system's own configuration `file`.
///
/// @param place where the scenario names the preset
/// @param parameters the parameters that the scenario or the file sets
record ChosenPreset(String name, Place place, Map<String, ParameterValue> parameters) {

    private static final String KIND_KEY = "kind";
    private static final String FILE_KEY = "file";
    private static final String MASTER_KEY = "master";

    /// Parses the value of `preset` and reports any problems; empty if it names no known preset.
    static Optional<ChosenPreset> read(Yaml given, DataFiles inputs) {
        var problems = inputs.problems();
        var named = given instanceof Mapping mapping ? mapping.get(KIND_KEY).orElse(null) : given;
        if (!(named instanceof Scalar(var place, var name, var type))) {
            problems.add(
                    given.place(),
                    named == null
                            ? "'preset' requires 'kind', the name of the system"
                            : "'preset' must be a name; got " + named.noun());
            return Optional.empty();
        }
        if (type == Yaml.Type.REFUSED) {
            return Optional.empty();
        }
        if (!Presets.names().contains(name)) {
            problems.add(place, Presets.unknownPresetMessage(name));
            return Optional.empty();
        }
        var parameters = new HashMap<String, ParameterValue>(); // has no order
        if (given instanceof Mapping mapping) {
            mapping.entries().stream()
                    .filter(entry ->
                            !entry.name().equals(KIND_KEY)
                                    && !configFileSelectorKeys(name).contains(entry.name()))
                    .forEach(entry -> addParameter(name, entry, parameters, problems));
            parameters.putAll(
                    readConfigFile(name, mapping, Set.copyOf(parameters.keySet()), inputs));
        }
        return Optional.of(new ChosenPreset(name, place, parameters));
    }

    private static void addParameter(
            String preset, Entry entry, Map<String, ParameterValue> parameters, Problems problems) {
        var known = Presets.parameters(preset);
        var meant = resolveParameterName(known, entry.name());
        if (meant.isEmpty()) {
            var all = new ArrayList<>(known.keySet());
            all.addAll(configFileSelectorKeys(preset));
            problems.add(
                    entry.key().place(),
                    "unknown setting '%s' of preset '%s'%s"
                            .formatted(entry.name(), preset, Names.known(entry.name(), all)));
        } else if (!(entry.value() instanceof Scalar(var place, var text, var type))) {
            problems.add(
                    entry.value().place(),
                    "'%s' must be a single value; got %s"
                            .formatted(entry.name(), entry.value().noun()));
        } else if (type != Yaml.Type.REFUSED) {
            try {
                parameters.put(meant.get(), known.get(meant.get()).parseValue(text));
            } catch (IllegalArgumentException e) {
                problems.add(place, "'%s': %s".formatted(entry.name(), e.getMessage()));
            }
        }
    }

    static Optional<String> resolveParameterName(Map<String, Parameter> known, String name) {
        return known.entrySet().stream()
                .filter(entry ->
                        Stream.concat(Stream.of(entry.getKey()), entry.getValue().or().stream())
                                .anyMatch(it -> Parameter.matchesName(it, name)))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /// The keys that select a configuration file, and a part of that file.
    static List<String> configFileSelectorKeys(String preset) {
        return preset.equals(SentinelMasters.PRESET_NAME)
                ? List.of(FILE_KEY, MASTER_KEY)
                : List.of(FILE_KEY);
    }

    /// Reads the parameters that the system's configuration file sets, and reports each with its
    /// file and line.
    ///
    /// @param overridden the parameters that the scenario sets itself
    private static Map<String, ParameterValue> readConfigFile(
            String preset, Mapping given, Set<String> overridden, DataFiles inputs) {
        var file = name(given, FILE_KEY, inputs.problems());
        var master =
                configFileSelectorKeys(preset).contains(MASTER_KEY)
                        ? name(given, MASTER_KEY, inputs.problems())
                        : Optional.<Scalar>empty();
        if (master.isPresent() && given.get(FILE_KEY).isEmpty()) {
            inputs.problems()
                    .add(
                            master.get().place(),
                            "'master' selects a master in a sentinel.conf; specify that file with"
                                    + " 'file'");
        }
        var text = file.flatMap(it -> inputs.readText(it.place(), it.text()));
        if (text.isEmpty()) {
            return Map.of();
        }
        var place = file.get().place();
        Consumer<String> remarks =
                note ->
                        inputs.noteListener()
                                .accept(
                                        "preset '%s': %s"
                                                .formatted(preset, replaceControlCharacters(note)));
        var config =
                new ConfigFile(
                        inputs.baseDirectory(place).orElseThrow().resolve(file.get().text()),
                        text.get(),
                        remarks);
        try {
            var settings =
                    SettingsFile.read(
                            new SettingsFile.Request(
                                    preset, config, file.get(), master, overridden));
            settings.notes().forEach(remarks);
            return settings.parameters();
        } catch (ConfigException e) {
            inputs.problems().add(e.place(), replaceControlCharacters(e.getMessage()));
            return Map.of();
        }
    }

    private static Optional<Scalar> name(Mapping given, String key, Problems problems) {
        var value = given.get(key);
        value.filter(it -> !(it instanceof Scalar))
                .ifPresent(it ->
                        problems.add(
                                it.place(),
                                "'%s' must be a name; got %s".formatted(key, it.noun())));
        return value.filter(Scalar.class::isInstance).map(Scalar.class::cast);
    }

    private static String replaceControlCharacters(String text) {
        return text.replaceAll("\\p{Cc}", " ");
    }
}
