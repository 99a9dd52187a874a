package io.faultline.scenario.preset;

import io.faultline.scenario.format.Binder;
import io.faultline.scenario.format.Inputs;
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

/// The presets: `protocol: { preset: kubernetes }` stands for the settings of that system, and
/// whatever else the scenario says of its protocol goes before them.
public final class Presets {
    private static final String NAME = "/presets.yaml";
    private static final String PROTOCOL = "protocol";

    /// The key in a protocol that names one.
    public static final String KEY = "preset";

    /// Read when the first of them is asked for.
    private static final class File {
        static final Mapping ALL = read(NAME);
    }

    private Presets() {}

    /// The names of all presets, in order.
    public static List<String> names() {
        return all().entries().stream().map(Entry::name).sorted().toList();
    }

    /// The preset of a name.
    ///
    /// @throws IllegalArgumentException if there is none
    public static Preset named(String name) {
        if (!names().contains(name)) {
            throw new IllegalArgumentException(unknown(name));
        }
        return bound(Preset.class, filled(name, Map.of()), name);
    }

    /// A preset with its default settings, as it is written.
    ///
    /// @throws IllegalArgumentException if there is none of that name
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

    /// A scenario with the settings of the preset that it names, if it names one. What it leaves
    /// out of the system is remarked.
    public static Mapping fill(Mapping scenario, Inputs inputs) {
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

    /// The parameters that are beyond what the system takes.
    private static Stream<String> cuts(String name, Map<String, Amount> given) {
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

    /// A formula with `2 * tickTime` in place of a parameter that is left at such a default.
    private static Formula spelledOut(String name, Formula formula, Map<String, Amount> given) {
        var text = formula.text();
        for (var entry : parameters(name).entrySet()) {
            if (entry.getValue().isDerived() && !given.containsKey(entry.getKey())) {
                text = text.replace(entry.getKey(), entry.getValue().is());
            }
        }
        return new Formula(text);
    }

    /// The keys beside `kind` that say which file a preset reads, and which part of it.
    public static List<String> fileKeys(String name) {
        return ChosenPreset.fileKeys(name);
    }

    /// The parameters that a scenario gives to the preset that it names.
    ///
    /// @param folder where their file is, if they have one
    public static Map<String, Amount> given(Mapping scenario, Optional<Path> folder) {
        return scenario.get(PROTOCOL)
                .filter(Mapping.class::isInstance)
                .flatMap(protocol -> ((Mapping) protocol).get(KEY))
                .flatMap(preset ->
                        ChosenPreset.read(preset, new Inputs(folder, new Problems(), _ -> {})))
                .map(ChosenPreset::parameters)
                .orElse(Map.of());
    }

    /// The settings of a preset that follow from its parameters, by their paths in the protocol, in
    /// their order there.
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

    /// A preset with its settings for these parameters; the others are as they are by default.
    private static Mapping filled(String name, Map<String, Amount> given) {
        var preset = written(name);
        var parameters = withDefaults(name, given);
        return (Mapping) filled(preset, parameters);
    }

    /// All parameters of a preset: those that are given, and the defaults of the others.
    public static Map<String, Amount> withDefaults(String name, Map<String, Amount> given) {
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

    /// What the parameters of a preset are by default.
    public static Map<String, Amount> defaults(String name) {
        return withDefaults(name, Map.of());
    }

    /// The parameters of a preset, by their names in the files of the system.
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

    private static Yaml filled(Yaml node, Map<String, Amount> parameters) {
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

    /// What a scenario says, and what a preset says besides. A part of another kind than in the
    /// preset is all the scenario's own.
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
