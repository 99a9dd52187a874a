package io.faultline.report.invariant.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Verdicts of the checks of client histories, in the notation of [Transcript].
class HistoryCheckTest {

    @ParameterizedTest
    @CsvFileSource(resources = "verdicts.csv", delimiter = '|', quoteCharacter = '"')
    void aHistoryGetsItsVerdict(String checks, String steps, String expected) {
        var trace = Transcript.trace(steps);
        for (var name : checks.split(" ")) {
            assertThat(
                            Transcript.verdict(
                                    HistoryCheck.named(name)
                                            .orElseThrow()
                                            .check(ClientHistory.of(trace))))
                    .as(name)
                    .startsWith(expected);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aCheckThatSawNothingIsInconclusive(HistoryCheck check) {
        assertThat(Transcript.verdict(check.check(Transcript.history("hello"))))
                .startsWith("inconclusive");
    }

    @Test
    void theWitnessOfACycleIsItsTransactions() {
        var trace =
                Transcript.trace(
                        "transaction d append z 1 >; transaction d read x, append y 1 > [];"
                            + " transaction d read y, append x 1 > []; transaction d read z > [1]");
        assertThat(
                        HistoryCheck.SERIALIZABLE
                                .check(ClientHistory.of(trace))
                                .anomalies()
                                .getFirst()
                                .calls())
                .map(entry -> trace.get(entry).what().toString())
                .containsExactlyInAnyOrder(
                        "call 102: transaction d read x, append y 1",
                        "call 103: transaction d read y, append x 1");
    }
}
