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
        Presets.formulas(preset)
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
        return values(Map.of()).get(name);
    }

    /// Whether a model setting is computed from the system's settings.
    public boolean derives(String path) {
        return formulasByPath.containsKey(path);
    }

    /// The system's settings that determine a model setting, or any setting below a path. Boolean
    /// settings and defaults that are derived from another setting are omitted.
    public List<String> sourceSettings(String path) {
        return formulasByPath.entrySet().stream()
                .filter(it -> it.getKey().equals(path) || it.getKey().startsWith(path + "."))
                .flatMap(it -> names(it.getValue()))
                .filter(name -> givenValues.containsKey(name) || !parameters.get(name).isDerived())
                .distinct()
                .toList();
    }

    /// The system's name for a model setting that has the same value, or whose range begins there.
    public Optional<String> nameOf(String path) {
        return Optional.ofNullable(formulasByPath.get(path))
                .flatMap(formula ->
                        names(formula)
                                .findFirst()
                                .filter(name ->
                                        formula.evaluateLowerBound(values(Map.of()))
                                                .equals(value(name))));
    }

    /// Reads a value of a setting; empty if it is malformed.
    public Optional<ParameterValue> read(String name, String text) {
        try {
            return Optional.of(parameters.get(name).read(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Formats a value: as a bare number if the name states the unit, as in `timeout.ms`.
    public String text(String name, ParameterValue value) {
        return NAME_WITH_UNIT.matcher(name).matches()
                ? formatInSystemUnit(name, value)
                : value.text();
    }

    /// Formats a value in the system's own unit, if it is a whole number of them.
    public String formatInSystemUnit(String name, ParameterValue value) {
        if (parameters.get(name).is().matches("true|false")) {
            return String.valueOf(value.value() != 0);
        }
        double count = value.value() / unitNanos(name);
        return count == Math.rint(count)
                ? BigDecimal.valueOf((long) count).toPlainString()
                : value.text();
    }

    /// All settings of the system, with some changes applied.
    private Map<String, ParameterValue> values(Map<String, ParameterValue> changes) {
        var all = new LinkedHashMap<>(givenValues);
        all.putAll(changes);
        return Presets.withDefaults(preset, all);
    }

    /// Extends changes of the system's settings so that a model setting is at least, or at most, a
    /// bound. Prefers the change that does not slow heartbeats down, then the one with the fewest
    /// side effects.
    ///
    /// @return empty if the system cannot be configured that way
    public Optional<Map<String, ParameterValue>> solve(
            String path, double bound, boolean isMinimum, Map<String, ParameterValue> changes) {
        var formula = formulasByPath.get(path);
        var unlimited = new Formula(formula.text().split(" \\.\\. | at ")[0]);
        var solutions = new ArrayList<Map<String, ParameterValue>>();
        for (var name : names(unlimited).toList()) {
            solve(unlimited, name, bound, isMinimum, changes)
                    .ifPresent(first ->
                            names(formula)
                                    .filter(limit -> !limit.equals(name))
                                    .flatMap(limit ->
                                            solve(formula, limit, bound, isMinimum, first).stream())
                                    .findFirst()
                                    .or(() -> solve(formula, name, bound, isMinimum, first))
                                    .ifPresent(solutions::add));
        }
        return solutions.stream()
                .min(
                        Comparator.comparing(this::slowsHeartbeats)
                                .thenComparing(this::countAffectedSettings));
    }

    /// Bisects the round values of one setting. Formulas grow with the settings that matter here.
    private Optional<Map<String, ParameterValue>> solve(
            Formula formula,
            String name,
            double bound,
            boolean isMinimum,
            Map<String, ParameterValue> changes) {
        var today = values(changes).get(name);
        DoublePredicate fits =
                value -> {
                    var tried = with(changes, name, new ParameterValue(value, today.isTime()));
                    double result = formula.evaluateLowerBound(values(tried)).value();
                    return isMinimum ? result >= bound : result <= bound;
                };
        if (fits.test(today.value())) {
            return Optional.of(changes);
        }
        long step =
                Presets.defaults(preset).get(name).value() % unitNanos(name) == 0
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
                        with(
                                changes,
                                name,
                                new ParameterValue(candidates.get(low), today.isTime())));
    }

    private static Map<String, ParameterValue> with(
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
                        it.evaluateLowerBound(values(changes)).value()
                                > it.evaluateLowerBound(values(Map.of())).value());
    }

    private long countAffectedSettings(Map<String, ParameterValue> changes) {
        var before = values(Map.of());
        var after = values(changes);
        return formulasByPath.values().stream()
                .filter(it -> !it.evaluateToText(before).equals(it.evaluateToText(after)))
                .count();
    }

    private Stream<String> names(Formula formula) {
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
