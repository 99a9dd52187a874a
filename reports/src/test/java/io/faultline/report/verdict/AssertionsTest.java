package io.faultline.report.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Assertions of programs, as the Antithesis SDK 1.4 writes them.
class AssertionsTest {

    private static final String ASSERTION_TEMPLATE =
            """
            {"antithesis_assert":{"assert_type":"x","display_type":"%s","condition":%s,\
            "message":"m \\"1\\"","location":{"class":"class","begin_line":0},"hit":true,\
            "must_hit":true,"id":"m","details":{"hit":false,"message":[1,{}]}}}\
            """;

    private static List<Judgement> checkAssertions(List<Assertion> known, String... lines) {
        var trace = new TraceBuilder();
        for (var line : lines) {
            trace.by("bank", 1_000, new Printed(line, true));
        }
        return new Assertions(known, List.of()).check(trace.build());
    }

    @ParameterizedTest
    @CsvSource({
        "Always, true, HELD", "Always, false, VIOLATED",
        "AlwaysOrUnreachable, true, HELD", "AlwaysOrUnreachable, false, VIOLATED",
        "Sometimes, true, HELD", "Sometimes, false, INCONCLUSIVE",
        "Reachable, true, HELD", "Unreachable, false, VIOLATED"
    })
    void aReachedAssertionIsCheckedAccordingToItsType(
            String type, boolean condition, Answer answer) {
        assertThat(checkAssertions(List.of(), ASSERTION_TEMPLATE.formatted(type, condition)))
                .singleElement()
                .returns(answer, Judgement::answer);
    }

    @Test
    void oneFalseEvaluationViolatesAlwaysAndOneTrueEvaluationSatisfiesSometimes() {
        var held = ASSERTION_TEMPLATE.formatted("Always", true);
        var failed = ASSERTION_TEMPLATE.formatted("Always", false);
        assertThat(checkAssertions(List.of(), held, failed, held))
                .singleElement()
                .returns(Answer.VIOLATED, Judgement::answer);
        assertThat(
                        checkAssertions(
                                List.of(),
                                ASSERTION_TEMPLATE.formatted("Sometimes", false),
                                ASSERTION_TEMPLATE.formatted("Sometimes", true)))
                .singleElement()
                .returns(Answer.HELD, Judgement::answer);
    }

    @Test
    void theFindingNamesProgramAndTime() {
        assertThat(checkAssertions(List.of(), ASSERTION_TEMPLATE.formatted("Always", false)))
                .singleElement()
                .returns("always \"m \"1\"\"", Judgement::name)
                .returns("bank failed the assertion at 1.000s", Judgement::finding);
    }

    @Test
    void anUnreachedAssertionIsInconclusiveIfItsTypeMustBeReached() {
        for (var demand : AssertionType.values()) {
            assertThat(checkAssertions(List.of(new Assertion(demand, "m"))))
                    .singleElement()
                    .returns(
                            demand.mustBeReached() ? Answer.INCONCLUSIVE : Answer.HELD,
                            Judgement::answer);
        }
    }

    @Test
    void aSetupCompleteMessageSatisfiesTheSetupAssertion() {
        var line = "{\"antithesis_setup\":{\"status\":\"complete\",\"details\":null}}";
        assertThat(checkAssertions(List.of(Assertion.SETUP_COMPLETE), line))
                .singleElement()
                .returns(Answer.HELD, Judgement::answer);
    }

    @Test
    void linesThatAreNotAssertionsAreIgnored() {
        assertThat(
                        checkAssertions(
                                List.of(),
                                "{\"antithesis_sdk\":{\"language\":{\"name\":\"Java\"}}}",
                                "a line"))
                .isEmpty();
    }

    @Test
    void anAlwaysAssertionThatIsDeclaredButNeverReachedIsInconclusive() {
        assertThat(
                        checkAssertions(
                                List.of(),
                                ASSERTION_TEMPLATE
                                        .formatted("Always", false)
                                        .replace("\"hit\":true", "\"hit\":false")))
                .singleElement()
                .returns(Answer.INCONCLUSIVE, Judgement::answer);
    }

    @Test
    void aTruncatedAssertionIsInconclusive() {
        assertThat(checkAssertions(List.of(), "{\"antithesis_assert\":"))
                .singleElement()
                .returns(CheckKind.ASSERTIONS_UNDERSTOOD.idWithoutKey(), Judgement::check);
    }
}
