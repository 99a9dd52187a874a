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

    private final ParsedScenario written;
    private final Optional<SystemSettings> system;

    public SystemAxes(ParsedScenario written) {
        this.written = written;
        this.system = written.system();
    }

    /// The path that `tune` varies by default: the detector, unless the preset only configures
    /// something else, such as elections.
    public String defaultPath() {
        return behind(DETECTOR).isEmpty() && !behind(PresetOverrides.AT).isEmpty()
                ? PresetOverrides.AT
                : DETECTOR;
    }

    /// Like [Axis#around], but varies the system's settings instead of the model settings that are
    /// derived from them.
    public List<Axis> around(Source source, String path) {
        var names = written.systemSetting(path).map(List::of).orElseGet(() -> behind(path));
        if (names.isEmpty() || system.isEmpty()) {
            return Axis.around(written.scenario(), source, path);
        }
        var own =
                Axis.times(written.scenario(), source, path).stream()
                        .filter(axis -> isOwn(axis.path()));
        return Stream.concat(names.stream().map(this::around), own).toList();
    }

    private List<String> behind(String path) {
        return system.map(it -> it.behind(path.equals(PresetOverrides.AT) ? "protocol" : path))
                .orElse(List.of());
    }

    private boolean isOwn(String path) {
        return written.scenario().params().containsKey(path)
                || written.places().of(path).filter(it -> it.preset().isEmpty()).isPresent();
    }

    private Axis around(String name) {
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
        return written.systemSetting(name).isPresent() ? name : PresetOverrides.AT + "." + name;
    }

    /// Replaces each axis of a model setting that mirrors a setting of the system by that setting.
    /// The real system cannot change one of its derived values alone.
    ///
    /// @param remarks receives a message for each replacement
    public List<Axis> restated(List<Axis> axes, Consumer<String> remarks) {
        var byPath = new LinkedHashMap<String, Axis>();
        for (var axis : axes) {
            var restated = system.flatMap(it -> restated(axis, it));
            restated.ifPresent(it ->
                    remarks.accept(
                            "preset '%s' derives %s from %s, so the latter is varied instead"
                                    .formatted(system.get().preset(), axis.path(), it.path())));
            var next = restated.orElse(axis);
            byPath.merge(next.path(), next, SystemAxes::union);
        }
        return List.copyOf(byPath.values());
    }

    private Optional<Axis> restated(Axis axis, SystemSettings settings) {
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
    public Map<String, String> today(List<Axis> axes) {
        var today = new LinkedHashMap<String, String>();
        system.ifPresent(settings -> {
            today.put(PresetOverrides.AT, settings.preset());
            for (var axis : axes) {
                written.systemSetting(axis.path())
                        .ifPresent(name -> today.put(axis.path(), today(settings, name, axis)));
            }
        });
        return today;
    }

    private static String today(SystemSettings settings, String name, Axis axis) {
        var value = settings.value(name);
        return axis.values().stream()
                .filter(text -> settings.read(name, text).equals(Optional.of(value)))
                .findFirst()
                .orElse(
                        axis.values().getFirst().matches("[0-9.]+|true|false")
                                ? settings.bare(name, value)
                                : value.text());
    }
}
