package io.faultline.scenario.calibrate;

import io.faultline.scenario.ParsedScenario;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioException;
import io.faultline.scenario.format.Durations;
import io.faultline.scenario.format.Unbinder;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.preset.Presets;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/// A calibration suggestion: a new value for one protocol timeout with which the simulated
/// latencies would match those measured in a real system.
///
/// The search lengthens each timeout by 25%, observes how far the simulated median moves, and
/// extrapolates linearly to the measured median. It then reruns with that value to confirm the fit.
///
/// @param path the setting, as in `--set`
/// @param today the current value
/// @param value the suggested value
/// @param fit the fit with the suggested value
public record TimeoutSuggestion(String path, String today, String value, GoodnessOfFit fit) {

    private static final Pattern DURATION = Pattern.compile("[0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d)");
    private static final String PROTOCOL = "protocol";
    private static final double LONGER = 1.25;
    private static final double LEAST = 0.02;
    private static final double SHORTEST = 0.1;
    private static final double LONGEST = 10;
    private static final MathContext DIGITS = new MathContext(2);

    /// Finds the timeout changes that make the difference insignificant, best fit first.
    ///
    /// @param read parses the scenario with overrides, given by path
    /// @param few samples a scenario's latencies from a few runs
    /// @param all samples them from the full number of runs
    public static List<TimeoutSuggestion> find(
            ParsedScenario written,
            GoodnessOfFit today,
            Function<Map<String, String>, Scenario> read,
            Function<Scenario, double[]> few,
            Function<Scenario, double[]> all) {
        double[] baseline = few.apply(written.scenario());
        double median = baseline.length == 0 ? 0 : GoodnessOfFit.percentile(50, baseline);
        if (median == 0) {
            return List.of(); // nothing to scale
        }
        double goal = GoodnessOfFit.percentile(50, today.measured());
        var found = new ArrayList<TimeoutSuggestion>();
        settings(written)
                .forEach((path, value) -> {
                    var longer = times(path, scaled(value, LONGER), read, few);
                    double grows =
                            longer.map(times -> GoodnessOfFit.percentile(50, times) - median)
                                            .orElse(0.0)
                                    / median;
                    if (Math.abs(grows) < LEAST) {
                        return;
                    }
                    double factor = 1 + (goal / median - 1) / grows * (LONGER - 1);
                    if (factor < SHORTEST || factor > LONGEST) {
                        return;
                    }
                    var better = scaled(value, factor);
                    times(path, better, read, all)
                            .filter(times -> times.length >= GoodnessOfFit.FEWEST)
                            .map(times -> new GoodnessOfFit(today.measured(), times))
                            .filter(GoodnessOfFit::isChance)
                            .ifPresent(fit ->
                                    found.add(new TimeoutSuggestion(path, value, better, fit)));
                });
        found.sort(Comparator.comparingDouble(it -> -it.fit().chance()));
        return found;
    }

    /// Returns empty if the value makes the scenario invalid or yields no samples.
    private static Optional<double[]> times(
            String path,
            String value,
            Function<Map<String, String>, Scenario> read,
            Function<Scenario, double[]> predict) {
        try {
            return Optional.of(predict.apply(read.apply(Map.of(path, value))))
                    .filter(times -> times.length > 0);
        } catch (ScenarioException _) {
            return Optional.empty();
        }
    }

    /// Lists the protocol's timeouts, starting with those of the real system's preset.
    private static SequencedMap<String, String> settings(ParsedScenario written) {
        var settings = new LinkedHashMap<String, String>();
        written.places()
                .preset()
                .ifPresent(preset ->
                        Presets.parameters(preset)
                                .forEach((name, parameter) ->
                                        settings.put(
                                                "protocol.preset." + parameter.word(name),
                                                written.settings().containsKey(name)
                                                        ? written.settings().get(name).text()
                                                        : parameter.is())));
        add(PROTOCOL, Unbinder.tree(written.scenario()).get(PROTOCOL).orElseThrow(), settings);
        settings.values().removeIf(value -> !DURATION.matcher(value).find());
        return settings;
    }

    private static void add(String path, Yaml node, Map<String, String> settings) {
        if (node instanceof Yaml.Mapping(_, var entries)) {
            entries.forEach(entry -> add(path + "." + entry.name(), entry.value(), settings));
        } else if (node instanceof Yaml.Scalar scalar) {
            settings.put(path, scalar.text());
        }
    }

    /// Scales every duration in a value, rounding to two significant digits.
    private static String scaled(String value, double factor) {
        return DURATION.matcher(value)
                .replaceAll(time ->
                        Durations.print(
                                Duration.ofNanos(
                                        BigDecimal.valueOf(Durations.parse(time.group()).toNanos())
                                                .multiply(BigDecimal.valueOf(factor))
                                                .round(DIGITS)
                                                .longValue())));
    }
}
