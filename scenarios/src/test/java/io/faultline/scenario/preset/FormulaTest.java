package io.faultline.scenario.preset;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.Map;

/// Settings of the model follow from few settings of the real system.
class FormulaTest {

    private static final Map<String, ParameterValue> PARAMETERS =
            Map.of(
                    "time-out", ParameterValue.of(Duration.ofSeconds(10)),
                    "tick", ParameterValue.of(Duration.ofMillis(100)),
                    "misses", new ParameterValue(3, false),
                    "on", new ParameterValue(1, false),
                    "off", new ParameterValue(0, false));

    @ParameterizedTest
    @CsvSource({
        "= time-out,10s",
        "= 2 * time-out + 30 * tick - 1s,22s",
        "= time-out / 2 at most 2s,2s",
        "= tick / 2 at most 2s at least 80ms,80ms",
        "= time-out at most 20 * tick at least 3s,3s",
        "= time-out - tick .. 2 * time-out - tick,9900ms..19900ms",
        "= misses + 1,4",
        "= tick * misses,300ms",
        "= time-out at most 3s if on,3s",
        "= time-out at most 3s if off,10s",
        "= 1050ms // tick * tick,1s",
    })
    void aFormulaComputesASettingFromTheParameters(String formula, String setting) {
        assertThat(new Formula(formula).evaluateToText(PARAMETERS)).isEqualTo(setting);
    }
}
