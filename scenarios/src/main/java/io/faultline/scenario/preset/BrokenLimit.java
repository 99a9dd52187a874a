package io.faultline.scenario.preset;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A value of a real system's setting that is beyond one bound of a [Limit].
///
/// @param system the name of the system in sentences
/// @param bound the expression of the bound
/// @param allowed the value of the bound
public record BrokenLimit(
        String system,
        Limit limit,
        boolean isMinimum,
        String bound,
        ParameterValue value,
        ParameterValue allowed) {

    /// @param values all parameters of the preset
    static List<BrokenLimit> in(Preset preset, Map<String, ParameterValue> values) {
        var broken = new ArrayList<BrokenLimit>();
        for (var limit : preset.limits()) {
            var value = values.get(limit.setting());
            for (boolean isMinimum : List.of(true, false)) {
                var bound = isMinimum ? limit.least() : limit.most();
                if (bound.isEmpty()) {
                    continue;
                }
                var allowed = Formula.of(bound.get()).evaluateLowerBound(values);
                if (isMinimum ? value.value() < allowed.value() : value.value() > allowed.value()) {
                    broken.add(
                            new BrokenLimit(
                                    preset.system(),
                                    limit,
                                    isMinimum,
                                    bound.get(),
                                    value,
                                    allowed));
                }
            }
        }
        return broken;
    }

    /// As in `etcd does not start if election-timeout exceeds 50s`. It omits the values of the
    /// settings, so it identifies the bound.
    public String sentence() {
        return "%s %s if %s %s %s"
                .formatted(
                        system,
                        limit.otherwise().wording(),
                        limit.setting(),
                        isMinimum ? "is below" : "exceeds",
                        bound);
    }

    /// As in `election-timeout 300ms < 500ms`.
    public String relation() {
        return "%s %s %s %s"
                .formatted(
                        limit.setting(),
                        value.toScenarioText(),
                        isMinimum ? "<" : ">",
                        allowed.toScenarioText());
    }
}
