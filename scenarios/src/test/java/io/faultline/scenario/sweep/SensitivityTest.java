package io.faultline.scenario.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.scenario.sweep.Sensitivity.Pair;

import org.junit.jupiter.api.Test;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.ToDoubleFunction;

/// Against functions whose indices can be calculated by hand.
class SensitivityTest {

    private static final List<SequencedMap<String, String>> GRID =
            Sampler.GRID.points(
                    List.of(Axis.parse("a=0,1,2"), Axis.parse("b=0,1,2"), Axis.parse("c=0,1")), 1);

    private static double settingValue(SequencedMap<String, String> cell, String path) {
        return Double.parseDouble(cell.get(path));
    }

    private static Sensitivity sensitivityOf(
            List<SequencedMap<String, String>> cells,
            ToDoubleFunction<SequencedMap<String, String>> function) {
        return Sensitivity.of(cells, cells.stream().mapToDouble(function).toArray()).orElseThrow();
    }

    /// Var(2a) : Var(b) is 4 : 1.
    @Test
    void additiveEffectsSumToOneAndHaveNoInteraction() {
        var influence =
                sensitivityOf(GRID, cell -> 2 * settingValue(cell, "a") + settingValue(cell, "b"));
        assertThat(influence.varianceFractionBySetting().get("a")).isCloseTo(0.8, within(1e-9));
        assertThat(influence.varianceFractionBySetting().get("b")).isCloseTo(0.2, within(1e-9));
        assertThat(influence.varianceFractionBySetting()).containsEntry("c", 0.0);
        assertThat(influence.interactions()).isEmpty();
    }

    /// With (a − 1)(b − 1), neither does anything on its own.
    @Test
    void anInteractionCountsTowardsTheEffectOfBothSettings() {
        var influence =
                sensitivityOf(
                        GRID,
                        cell -> (settingValue(cell, "a") - 1) * (settingValue(cell, "b") - 1));
        assertThat(influence.varianceFractionBySetting().get("a")).isCloseTo(1, within(1e-9));
        assertThat(influence.varianceFractionBySetting().get("b")).isCloseTo(1, within(1e-9));
        assertThat(influence.interactions()).singleElement().isEqualTo(new Pair("a", "b", 1));
    }

    /// As where a time-out has to be longer than another one.
    @Test
    void anIncompleteGridStillIdentifiesTheInfluentialSetting() {
        var cells =
                GRID.stream()
                        .filter(cell -> settingValue(cell, "a") <= settingValue(cell, "b"))
                        .toList();
        var influence = sensitivityOf(cells, cell -> settingValue(cell, "b"));
        assertThat(influence.varianceFractionBySetting())
                .containsEntry("a", 0.0)
                .containsEntry("c", 0.0);
        assertThat(influence.varianceFractionBySetting().get("b")).isGreaterThan(0.5);
    }

    @Test
    void aConstantMetricHasNoSensitivity() {
        assertThat(Sensitivity.of(GRID, new double[GRID.size()])).isEmpty();
    }

    /// Ten walks of fifteen steps, where the grid has 14 348 907 cells.
    @Test
    void morrisSamplingFindsTheInfluentialSettingsWithFewCells() {
        var axes =
                "abcdefghijklmno".chars().mapToObj(c -> Axis.parse((char) c + "=0,1,2")).toList();
        var cells = Sampler.MORRIS.points(axes, 7);
        assertThat(cells).hasSizeBetween(150, 160);
        var influence =
                sensitivityOf(cells, cell -> 3 * settingValue(cell, "c") + settingValue(cell, "k"));
        assertThat(influence.varianceFractionBySetting()).hasSize(15);
        influence
                .varianceFractionBySetting()
                .forEach((path, share) -> {
                    switch (path) {
                        case "c" -> assertThat(share).isGreaterThan(0.6);
                        case "k" -> assertThat(share).isBetween(0.02, 0.3);
                        default -> assertThat(share).as(path).isZero();
                    }
                });
        assertThat(Sampler.MORRIS.points(axes, 7)).isEqualTo(cells);
        assertThat(Sampler.MORRIS.points(axes, 8)).isNotEqualTo(cells);
    }

    /// Each cell differs from the one before in one setting, but where a walk begins.
    @Test
    void morrisSamplingChangesOneSettingAtATime() {
        var axes = List.of(Axis.parse("a=1..9:9"), Axis.parse("b=1..9:9"), Axis.parse("c=1..9:9"));
        var cells = Sampler.MORRIS.points(axes, 1);
        long steps = 0;
        for (int i = 1; i < cells.size(); i++) {
            var one = new LinkedHashMap<>(cells.get(i));
            one.entrySet().removeAll(cells.get(i - 1).entrySet());
            steps += one.size() == 1 ? 1 : 0;
        }
        assertThat(steps).isGreaterThanOrEqualTo(cells.size() - 12);
    }
}
