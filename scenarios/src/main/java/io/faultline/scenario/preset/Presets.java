package io.faultline.scenario.preset;

import io.faultline.scenario.format.Binder;
import io.faultline.scenario.format.DataFiles;
import io.faultline.scenario.format.Names;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Entry;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.Yaml.Sequence;
import io.faultline.scenario.format.YamlReader;
import io.faultline.scenario.format.YamlWriter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// Loads the presets from `presets.yaml` and expands them in scenarios. `protocol: { preset:
/// kubernetes }` expands to the model settings for that system, with each [Formula] evaluated.
/// Protocol settings that the scenario specifies itself take precedence.
public final class Presets {
    private static final String NAME = "/presets.yaml";
    private static final String PROTOCOL = "protocol";

    /// The key under `protocol` that names a preset.
    public static final String KEY = "preset";

    /// Lazy holder: the resource is read on first use.
    private static final class File {
        static final Mapping ALL = read(NAME);
    }

    private Presets() {}

    /// The names of all presets, sorted.
    public static List<String> names() {
        return all().entries().stream().map(Entry::name).sorted().toList();
    }

    /// Looks up a preset by name.
    ///
    /// @throws IllegalArgumentException if there is no such preset
    public static Preset named(String name) {
        if (!names().contains(name)) {
            throw new IllegalArgumentException(unknown(name));
        }
        return bound(Preset.class, filled(name, Map.of()), name);
    }

    /// The YAML text of a preset, evaluated with its default parameters.
    ///
    /// @throws IllegalArgumentException if there is no such preset
    public static String text(String name) {
        named(name);
        return YamlWriter.write(filled(name, Map.of()));
    }

    static <T extends Record> T bound(Class<T> type, Yaml written, String name) {
        var problems = new Problems();
        return new Binder(problems)
                .bind(type, written, name)
                .orElseThrow(() -> new IllegalStateException(problems.sorted().toString()));
    }

    private static Mapping all() {
        return File.ALL;
    }

    static Mapping read(String resource) {
        try (var in = Presets.class.getResourceAsStream(resource)) {
            var text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            var problems = new Problems();
            return (Mapping)
                    YamlReader.read(resource, text, problems)
                            .orElseThrow(
                                    () -> new IllegalStateException(problems.sorted().toString()));
        } catch (IOException e) {
            throw new UncheckedIOException("the presets cannot be read", e);
        }
    }

    static String unknown(String name) {
        return "unknown preset '%s'%s".formatted(name, Names.known(name, names()));
    }

    /// Merges the settings of the scenario's preset, if any, into the scenario. Reports the
    /// behaviour of the real system that the preset omits.
    public static Mapping fill(Mapping scenario, DataFiles inputs) {
        if (!(scenario.get(PROTOCOL).orElse(null) instanceof Mapping protocol)
                || protocol.get(KEY).isEmpty()) {
            return scenario;
        }
        var own = protocol.with(KEY, null);
        return scenario.with(
                PROTOCOL,
                ChosenPreset.read(protocol.get(KEY).get(), inputs)
                        .map(choice -> {
                            var name = choice.name();
                            named(name).remark(name).ifPresent(inputs.remarks());
                            cuts(name, choice.parameters()).forEach(inputs.remarks());
                            var preset =
                                    filled(name, choice.parameters())
                                            .at(choice.place().inPreset(name));
                            var settings = preset.get(PROTOCOL).orElseThrow();
                            return ImpliedSettings.add(
                                    (Mapping) merged(own, settings), preset, scenario);
                        })
                        .orElse(own));
    }

    /// One remark for each parameter that the real system would clamp.
    private static Stream<String> cuts(String name, Map<String, ParameterValue> given) {
        if (given.isEmpty()) {
            return Stream.empty();
        }
        var parameters = withDefaults(name, given);
        var formulas =
                formulas(name).values().stream().map(it -> spelledOut(name, it, given)).toList();
        return parameters.keySet().stream()
                .filter(parameter ->
                        given.containsKey(parameter)
                                || formulas.stream()
                                        .anyMatch(it -> it.limits(parameter, given.keySet())))
                .sorted()
                .flatMap(parameter ->
                        Formula.cut(parameter, formulas, parameters)
                                .map(cut ->
                                        "preset '%s': %s %s %s"
                                                .formatted(
                                                        name,
                                                        parameter,
                                                        parameters.get(parameter).text(),
                                                        cut))
                                .stream());
    }

    /// Replaces each parameter that is left at a derived default by that default, such as `2 *
    /// tickTime`.
    private static Formula spelledOut(
            String name, Formula formula, Map<String, ParameterValue> given) {
        var text = formula.text();
        for (var entry : parameters(name).entrySet()) {
            if (entry.getValue().isDerived() && !given.containsKey(entry.getKey())) {
                text = text.replace(entry.getKey(), entry.getValue().is());
            }
        }
        return new Formula(text);
    }

    /// The keys next to `kind` that select a configuration file, and a part of that file.
    public static List<String> fileKeys(String name) {
        return ChosenPreset.fileKeys(name);
    }

    /// The parameters that a scenario passes to its preset.
    ///
    /// @param folder the directory against which a configuration `file` is resolved
    public static Map<String, ParameterValue> given(Mapping scenario, Optional<Path> folder) {
        return scenario.get(PROTOCOL)
                .filter(Mapping.class::isInstance)
                .flatMap(protocol -> ((Mapping) protocol).get(KEY))
                .flatMap(preset ->
                        ChosenPreset.read(preset, new DataFiles(folder, new Problems(), _ -> {})))
                .map(ChosenPreset::parameters)
                .orElse(Map.of());
    }

    /// The formulas of a preset, keyed by their paths under `protocol`, in file order.
    public static SequencedMap<String, Formula> formulas(String name) {
        var formulas = new LinkedHashMap<String, Formula>();
        collect("", written(name).get(PROTOCOL).orElseThrow(), formulas);
        return formulas;
    }

    private static void collect(String path, Yaml node, Map<String, Formula> formulas) {
        switch (node) {
            case Scalar(_, var text, _) when Formula.is(text) ->
                    formulas.put(path.substring(1), new Formula(text));
            case Mapping(_, var entries) ->
                    entries.forEach(e -> collect(path + "." + e.name(), e.value(), formulas));
            default -> {}
        }
    }

    /// A preset with its formulas evaluated for the given parameters and the defaults of the
    /// others.
    private static Mapping filled(String name, Map<String, ParameterValue> given) {
        var preset = written(name);
        var parameters = withDefaults(name, given);
        return (Mapping) filled(preset, parameters);
    }

    /// All parameters of a preset: those that are given, and the defaults of the others.
    public static Map<String, ParameterValue> withDefaults(
            String name, Map<String, ParameterValue> given) {
        var values = new HashMap<>(given); // has no order
        parameters(name)
                .forEach((key, parameter) ->
                        values.putIfAbsent(
                                key,
                                parameter.isDerived()
                                        ? new Formula("= " + parameter.is()).begin(values)
                                        : parameter.read(parameter.is())));
        return values;
    }

    private static Scalar reckoned(Place place, String text) {
        var type =
                text.matches("[0-9]+")
                        ? Yaml.Type.INTEGER
                        : text.matches("[0-9.]+") ? Yaml.Type.DECIMAL : Yaml.Type.TEXT;
        return new Scalar(place, text, type);
    }

    /// The default values of a preset's parameters.
    public static Map<String, ParameterValue> defaults(String name) {
        return withDefaults(name, Map.of());
    }

    /// The parameters of a preset, keyed by their names in the system's configuration files.
    public static SequencedMap<String, Parameter> parameters(String name) {
        var parameters = new LinkedHashMap<String, Parameter>();
        if (written(name).get("parameters").orElse(null) instanceof Mapping(_, var entries)) {
            entries.forEach(entry ->
                    parameters.put(
                            entry.name(), bound(Parameter.class, entry.value(), entry.name())));
        }
        return parameters;
    }

    private static Mapping written(String name) {
        return (Mapping) all().get(name).orElseThrow();
    }

    private static Yaml filled(Yaml node, Map<String, ParameterValue> parameters) {
        return switch (node) {
            case Scalar(var place, var text, _) ->
                    Formula.is(text) ? reckoned(place, new Formula(text).fill(parameters)) : node;
            case Sequence(var place, var items) ->
                    new Sequence(
                            place, items.stream().map(item -> filled(item, parameters)).toList());
            case Mapping(var place, var entries) ->
                    new Mapping(
                            place,
                            entries.stream()
                                    .map(e -> new Entry(e.key(), filled(e.value(), parameters)))
                                    .toList());
        };
    }

    /// Deep-merges a preset into the scenario's settings, which take precedence. A mapping whose
    /// `kind` or `class` differs from the preset's inherits nothing.
    private static Yaml merged(Yaml own, Yaml preset) {
        if (!(own instanceof Mapping(var place, var said))
                || !(preset instanceof Mapping other)
                || !isSameKind((Mapping) own, other)) {
            return own;
        }
        var entries = new ArrayList<Entry>();
        for (var entry : said) {
            var beside = other.get(entry.name());
            entries.add(
                    beside.isEmpty()
                            ? entry
                            : new Entry(entry.key(), merged(entry.value(), beside.get())));
        }
        other.entries().stream()
                .filter(entry -> ((Mapping) own).get(entry.name()).isEmpty())
                .forEach(entries::add);
        return new Mapping(place, entries);
    }

    private static boolean isSameKind(Mapping own, Mapping preset) {
        return Stream.of("kind", "class")
                .allMatch(key ->
                        own.get(key).isEmpty()
                                || own.get(key)
                                        .map(Presets::text)
                                        .equals(preset.get(key).map(Presets::text)));
    }

    private static String text(Yaml value) {
        return value instanceof Scalar scalar ? scalar.text() : "";
    }
}
