package io.faultline.scenario.preset;

import io.faultline.scenario.format.Durations;
import io.faultline.scenario.format.SettingLocations;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.DoublePredicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Translates between the model's settings and those of the real system whose preset a scenario
/// uses. Model settings that the scenario overrides are not derived from the system's.
public final class SystemSettings {

    private static final Pattern NAME_WITH_UNIT = Pattern.compile("(?i).*([._]ms|millis|seconds)");

    /// Values with two significant digits, in ascending order; as nanoseconds, up to 27 hours.
    private static final List<Long> ROUND_VALUES =
            LongStream.iterate(1, scale -> scale <= 1_000_000_000_000L, scale -> scale * 10)
                    .flatMap(scale -> LongStream.range(1, 100).map(digits -> digits * scale))
                    .distinct()
                    .sorted()
                    .boxed()
                    .toList();

    private final String preset;
    private final Map<String, ParameterValue> givenValues;
    private final SequencedMap<String, Parameter> parameters;
    private final SequencedMap<String, Formula> formulasByPath = new LinkedHashMap<>();

    /// @param givenValues the system's settings that are not at their defaults
    /// @param places where the scenario's settings come from
    public SystemSettings(
            String preset, Map<String, ParameterValue> givenValues, SettingLocations places) {
        this.preset = preset;
        this.givenValues = givenValues;
        this.parameters = Presets.parameters(preset);
        Presets.formulasByPath(preset)
                .forEach((path, formula) -> {
                    if (places.of("protocol." + path).flatMap(it -> it.preset()).isPresent()) {
                        formulasByPath.put("protocol." + path, formula);
                    }
                });
    }

    public String preset() {
        return preset;
    }

    /// The current value of a setting of the system.
    public ParameterValue value(String name) {
        return valuesWithChanges(Map.of()).get(name);
    }

    /// Whether a model setting is computed from the system's settings.
    public boolean derivesModelSetting(String path) {
        return formulasByPath.containsKey(path);
    }

    /// The system's settings that determine a model setting, or any setting below a path. Boolean
    /// settings and defaults that are derived from another setting are omitted.
    public List<String> sourceSettings(String path) {
        return formulasByPath.entrySet().stream()
                .filter(it -> it.getKey().equals(path) || it.getKey().startsWith(path + "."))
                .flatMap(it -> numericParametersIn(it.getValue()))
                .filter(name ->
                        givenValues.containsKey(name) || !parameters.get(name).hasDerivedDefault())
                .distinct()
                .toList();
    }

    /// The system's name for a model setting that has the same value, or whose range begins there.
    public Optional<String> systemNameOf(String path) {
        return Optional.ofNullable(formulasByPath.get(path))
                .flatMap(formula ->
                        numericParametersIn(formula)
                                .findFirst()
                                .filter(name ->
                                        formula.evaluateLowerBound(valuesWithChanges(Map.of()))
                                                .equals(value(name))));
    }

    /// Reads a value of a setting; empty if it is malformed.
    public Optional<ParameterValue> parseValue(String name, String text) {
        try {
            return Optional.of(parameters.get(name).parseValue(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Formats a value: as a bare number if the name states the unit, as in `timeout.ms`.
    public String formatValue(String name, ParameterValue value) {
        return NAME_WITH_UNIT.matcher(name).matches()
                ? formatInSystemUnit(name, value)
                : value.toScenarioText();
    }

    /// Formats a value in the system's own unit, if it is a whole number of them.
    public String formatInSystemUnit(String name, ParameterValue value) {
        if (parameters.get(name).is().matches("true|false")) {
            return String.valueOf(value.value() != 0);
        }
        double count = value.value() / unitNanos(name);
        return count == Math.rint(count)
                ? BigDecimal.valueOf((long) count).toPlainString()
                : value.toScenarioText();
    }

    /// All settings of the system, with some changes applied.
    private Map<String, ParameterValue> valuesWithChanges(Map<String, ParameterValue> changes) {
        var all = new LinkedHashMap<>(givenValues);
        all.putAll(changes);
        return Presets.parametersWithDefaults(preset, all);
    }

    /// Extends changes of the system's settings so that a model setting is at least, or at most, a
    /// bound. Prefers the change that does not slow heartbeats down, then the one with the fewest
    /// side effects.
    ///
    /// @return empty if the system cannot be configured that way
    public Optional<Map<String, ParameterValue>> solveForBound(
            String path, double bound, boolean isMinimum, Map<String, ParameterValue> changes) {
        var formula = formulasByPath.get(path);
        var unlimited = new Formula(formula.text().split(" \\.\\. | at ")[0]);
        var solutions = new ArrayList<Map<String, ParameterValue>>();
        for (var name : numericParametersIn(unlimited).toList()) {
            solveForBound(unlimited, name, bound, isMinimum, changes)
                    .ifPresent(first ->
                            numericParametersIn(formula)
                                    .filter(limit -> !limit.equals(name))
                                    .flatMap(limit ->
                                            solveForBound(formula, limit, bound, isMinimum, first)
                                                    .stream())
                                    .findFirst()
                                    .or(() -> solveForBound(formula, name, bound, isMinimum, first))
                                    .ifPresent(solutions::add));
        }
        return solutions.stream()
                .min(
                        Comparator.comparing(this::slowsHeartbeats)
                                .thenComparing(this::countAffectedSettings));
    }

    /// The limited setting, and then those that its bound depends on.
    public List<String> settingsOf(BrokenLimit broken) {
        return numericParametersIn(Formula.of(broken.limit().setting() + " " + broken.bound()))
                .toList();
    }

    /// The nearest value of one of the [settings of a limit][#settingsOf] that satisfies it.
    public Optional<ParameterValue> solveForLimit(BrokenLimit broken, String name) {
        if (name.equals(broken.limit().setting())) {
            return Optional.of(broken.allowed());
        }
        var bound = Formula.of(broken.bound());
        return solveForBound(bound, name, broken.value().value(), !broken.isMinimum(), Map.of())
                .map(changes -> changes.get(name));
    }

    /// Bisects the round values of one setting. Formulas grow with the settings that matter here.
    private Optional<Map<String, ParameterValue>> solveForBound(
            Formula formula,
            String name,
            double bound,
            boolean isMinimum,
            Map<String, ParameterValue> changes) {
        var today = valuesWithChanges(changes).get(name);
        DoublePredicate fits =
                value -> {
                    var tried =
                            withChange(changes, name, new ParameterValue(value, today.isTime()));
                    double result = formula.evaluateLowerBound(valuesWithChanges(tried)).value();
                    return isMinimum ? result >= bound : result <= bound;
                };
        if (fits.test(today.value())) {
            return Optional.of(changes);
        }
        long step =
                Presets.parameterDefaults(preset).get(name).value() % unitNanos(name) == 0
                        ? unitNanos(name)
                        : 1;
        var candidates =
                (isMinimum ? ROUND_VALUES : ROUND_VALUES.reversed())
                        .stream()
                                .filter(it -> it % step == 0 && isMinimum == it > today.value())
                                .toList();
        int low = 0;
        int high = candidates.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (fits.test(candidates.get(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low == candidates.size()
                ? Optional.empty()
                : Optional.of(
                        withChange(
                                changes,
                                name,
                                new ParameterValue(candidates.get(low), today.isTime())));
    }

    private static Map<String, ParameterValue> withChange(
            Map<String, ParameterValue> changes, String name, ParameterValue value) {
        var all = new LinkedHashMap<>(changes);
        all.put(name, value);
        return all;
    }

    private boolean slowsHeartbeats(Map<String, ParameterValue> changes) {
        return formulasByPath.entrySet().stream()
                .filter(it -> it.getKey().endsWith(".heartbeat") || it.getKey().endsWith(".renew"))
                .map(Map.Entry::getValue)
                .anyMatch(it ->
                        it.evaluateLowerBound(valuesWithChanges(changes)).value()
                                > it.evaluateLowerBound(valuesWithChanges(Map.of())).value());
    }

    private long countAffectedSettings(Map<String, ParameterValue> changes) {
        var before = valuesWithChanges(Map.of());
        var after = valuesWithChanges(changes);
        return formulasByPath.values().stream()
                .filter(it -> !it.evaluateToText(before).equals(it.evaluateToText(after)))
                .count();
    }

    private Stream<String> numericParametersIn(Formula formula) {
        return Stream.of(formula.text().split(" "))
                .filter(parameters::containsKey)
                .filter(name -> !parameters.get(name).is().matches("true|false"))
                .distinct();
    }

    /// The unit of a bare number, in nanoseconds; 1 if the setting is not a duration.
    private long unitNanos(String name) {
        return parameters
                .get(name)
                .unit()
                .map(it -> Durations.parse("1" + it).toNanos())
                .orElse(1L);
    }
}
