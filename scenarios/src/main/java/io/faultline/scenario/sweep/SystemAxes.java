package io.faultline.scenario.sweep;

import io.faultline.scenario.ParsedScenario;
import io.faultline.scenario.Source;
import io.faultline.scenario.preset.ParameterValue;
import io.faultline.scenario.preset.PresetOverrides;
import io.faultline.scenario.preset.SystemSettings;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Translates the axes (varied settings) of a sweep or tuning from model settings to the
/// configuration settings of the real system whose preset the scenario uses, so that results can be
/// applied to that system. Without a preset, axes are unchanged.
public final class SystemAxes {

    private static final String DETECTOR = "protocol.detector";

    private final ParsedScenario parsedScenario;
    private final Optional<SystemSettings> system;

    public SystemAxes(ParsedScenario parsedScenario) {
        this.parsedScenario = parsedScenario;
        this.system = parsedScenario.system();
    }

    /// The path that `tune` varies by default: the detector, unless the preset only configures
    /// something else, such as elections.
    public String defaultPath() {
        return sourceSettings(DETECTOR).isEmpty()
                        && !sourceSettings(PresetOverrides.PRESET_PATH).isEmpty()
                ? PresetOverrides.PRESET_PATH
                : DETECTOR;
    }

    /// Like [Axis#aroundCurrentValues], but varies the system's settings instead of the model
    /// settings that are derived from them.
    public List<Axis> aroundCurrentValues(Source source, String path) {
        var names =
                parsedScenario
                        .systemSetting(path)
                        .map(List::of)
                        .orElseGet(() -> sourceSettings(path));
        if (names.isEmpty() || system.isEmpty()) {
            return Axis.aroundCurrentValues(parsedScenario.scenario(), source, path);
        }
        var own =
                Axis.durationAxes(parsedScenario.scenario(), source, path).stream()
                        .filter(axis -> isSetByScenario(axis.path()));
        return Stream.concat(names.stream().map(this::aroundCurrentValues), own).toList();
    }

    private List<String> sourceSettings(String path) {
        return system.map(it ->
                        it.sourceSettings(
                                path.equals(PresetOverrides.PRESET_PATH) ? "protocol" : path))
                .orElse(List.of());
    }

    private boolean isSetByScenario(String path) {
        return parsedScenario.scenario().params().containsKey(path)
                || parsedScenario.places().of(path).filter(it -> it.preset().isEmpty()).isPresent();
    }

    private Axis aroundCurrentValues(String name) {
        var today = system.orElseThrow().value(name);
        boolean isCount = !today.isTime() && today.value() == Math.rint(today.value());
        var values =
                Stream.of(0.5, 1.0, 2.0)
                        .map(factor -> factor * today.value())
                        .map(value ->
                                new ParameterValue(
                                        isCount ? Math.ceil(value) : value, today.isTime()))
                        .map(value -> system.get().text(name, value))
                        .distinct()
                        .toList();
        return new Axis(path(name), values, Optional.empty());
    }

    /// A parameter of the scenario may hide the system's name.
    private String path(String name) {
        return parsedScenario.systemSetting(name).isPresent()
                ? name
                : PresetOverrides.PRESET_PATH + "." + name;
    }

    /// Replaces each axis of a model setting that mirrors a setting of the system by that setting.
    /// The real system cannot change one of its derived values alone.
    ///
    /// @param remarks receives a message for each replacement
    public List<Axis> toSystemAxes(List<Axis> axes, Consumer<String> remarks) {
        var byPath = new LinkedHashMap<String, Axis>();
        for (var axis : axes) {
            var restated = system.flatMap(it -> toSystemAxes(axis, it));
            restated.ifPresent(it ->
                    remarks.accept(
                            "preset '%s' derives %s from %s, so the latter is varied instead"
                                    .formatted(system.get().preset(), axis.path(), it.path())));
            var next = restated.orElse(axis);
            byPath.merge(next.path(), next, SystemAxes::union);
        }
        return List.copyOf(byPath.values());
    }

    private Optional<Axis> toSystemAxes(Axis axis, SystemSettings settings) {
        var values =
                axis.values().stream().map(it -> it.split("\\.\\.", -1)[0]).distinct().toList();
        return settings.nameOf(axis.path())
                .filter(name -> values.stream().allMatch(it -> settings.read(name, it).isPresent()))
                .map(name -> new Axis(path(name), values, axis.range()));
    }

    private static Axis union(Axis one, Axis other) {
        return new Axis(
                one.path(),
                Stream.concat(one.values().stream(), other.values().stream()).distinct().toList(),
                Optional.empty());
    }

    /// The current values of the axes that vary the system, spelled like the axis's own values.
    public Map<String, String> currentValues(List<Axis> axes) {
        var today = new LinkedHashMap<String, String>();
        system.ifPresent(settings -> {
            today.put(PresetOverrides.PRESET_PATH, settings.preset());
            for (var axis : axes) {
                parsedScenario
                        .systemSetting(axis.path())
                        .ifPresent(name ->
                                today.put(axis.path(), currentValues(settings, name, axis)));
            }
        });
        return today;
    }

    private static String currentValues(SystemSettings settings, String name, Axis axis) {
        var value = settings.value(name);
        return axis.values().stream()
                .filter(text -> settings.read(name, text).equals(Optional.of(value)))
                .findFirst()
                .orElse(
                        axis.values().getFirst().matches("[0-9.]+|true|false")
                                ? settings.formatInSystemUnit(name, value)
                                : value.text());
    }
}
