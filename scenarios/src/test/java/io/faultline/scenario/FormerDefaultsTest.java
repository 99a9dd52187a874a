package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.scenario.Expectations.Promised;
import io.faultline.scenario.format.Component;
import io.faultline.scenario.format.FormerDefault;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

class FormerDefaultsTest {

    private static final String SCENARIO_HEADER = "name: old\nphases: { chaos: 5s }\n";
    private static final String MINIMAL_SCENARIO =
            SCENARIO_HEADER + "topology: { partitions: 3 }\n";

    /// What the first version did with that, in terms of the second.
    private static final String EXPLICIT_V1_DEFAULTS =
            """
            expect: { promises: all }
            topology: { partitions: 3, inStep: true }
            protocol:
              recovery: { lockTimeout: 5s, keepsPermit: true, stops: all, starts: any }
            """;

    static Stream<FormerDefault> rows() {
        return FormerDefaults.V1.formerDefaults().stream();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void everyFormerDefaultNamesASettingThatIsNewOrHasADifferentDefaultNow(FormerDefault row) {
        var component =
                Component.of(row.declaringRecord()).stream()
                        .filter(it -> it.name().equals(row.key()))
                        .findFirst();
        assertThat(component).as(row + " names no setting").isPresent();
        assertThat(
                        row.isAbsentInOlderVersion()
                                        && row.value().isEmpty()
                                        && component.get().mayBeAbsent()
                                || !component.get().byDefault().equals(row.value()))
                .as(row + " says what is so today")
                .isTrue();
    }

    static Stream<FormerDefault> valued() {
        return rows().filter(row -> !row.value().isEmpty());
    }

    @ParameterizedTest
    @MethodSource("valued")
    void theManualListsEveryFormerDefault(FormerDefault row) {
        var today =
                Component.of(row.declaringRecord()).stream()
                        .filter(it -> it.name().equals(row.key()))
                        .findFirst()
                        .orElseThrow()
                        .byDefault();
        assertThat(Golden.read(Path.of("../docs/reference/format.md")))
                .containsPattern(
                        "\\.%s`.* \\|%s\\|%s\\|"
                                .formatted(
                                        row.key(), markdownCell(row.value()), markdownCell(today)));
    }

    private static String markdownCell(String value) {
        return value.isEmpty() ? " " : " `" + value + "` ";
    }

    @Test
    void aV1ScenarioEqualsAV2ScenarioWithTheFormerDefaultsMadeExplicit() {
        var old = read("apiVersion: faultline/v1\n" + MINIMAL_SCENARIO);

        assertThat(old)
                .isEqualTo(
                        read("apiVersion: faultline/v2\n" + EXPLICIT_V1_DEFAULTS + SCENARIO_HEADER))
                .isNotEqualTo(read("apiVersion: faultline/v2\n" + MINIMAL_SCENARIO));
        assertThat(read(ScenarioWriter.write(old))).isEqualTo(old);
    }

    @Test
    void aV1ScenarioRejectsV2Settings() {
        assertThatThrownBy(() ->
                        read(
                                "apiVersion: faultline/v1\nexpect: { promises: all }\n"
                                        + MINIMAL_SCENARIO))
                .hasMessageContaining("2:11: 'promises' requires faultline/v2");
    }

    /// Recoveries of the first version started every machine.
    @Test
    void aV2ScenarioThatExpectsRecoveryFromAPermanentCrashGetsAWarning() {
        var crash =
                MINIMAL_SCENARIO
                        + "faults: [{ at: 1s, crash: { partitions: [P1] } }]\n"
                        + "expect: { sometimes: [recovery-completed] }\n";
        assertThat(parserRemarks("apiVersion: faultline/v2\n" + crash))
                .singleElement()
                .asString()
                .startsWith("the crash at 1.0s is permanent: recoveries do not restart nodes");
        assertThat(parserRemarks("apiVersion: faultline/v1\n" + crash)).isEmpty();
        assertThat(
                        parserRemarks(
                                "apiVersion: faultline/v2\n"
                                        + crash.replace("1s,", "1s, for: 2s,")))
                .isEmpty();
    }

    private static List<String> parserRemarks(String yaml) {
        var remarks = new ArrayList<String>();
        new ScenarioParser(Judge.VOCABULARY, remarks::add)
                .parse(new Source("old.yaml", yaml), Map.of());
        return remarks;
    }

    @Test
    void aJavaScenarioUsesTheDefaultsOfItsApiVersion() {
        var any =
                new Expectations(
                        List.of(),
                        Promised.NAMED,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Duration.ofSeconds(1),
                        Optional.empty(),
                        Optional.empty());

        assertThat(promisesOf(Scenario.named("old"))).isEqualTo(Promised.ALL);
        assertThat(promisesOf(Scenario.v2("new"))).isEqualTo(Promised.NAMED);
        assertThat(promisesOf(Scenario.named("old").with("expect", any))).isEqualTo(Promised.ALL);
        assertThat(promisesOf(Scenario.v2("new").with("expect", any))).isEqualTo(Promised.NAMED);
    }

    private static Promised promisesOf(Sketch sketch) {
        return sketch.partitions(3).chaos("5s").scenario().expect().promises();
    }

    private static Scenario read(String yaml) {
        return new ScenarioParser(Judge.VOCABULARY).parse(new Source("old.yaml", yaml), Map.of());
    }
}
