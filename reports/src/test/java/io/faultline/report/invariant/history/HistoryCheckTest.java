package io.faultline.report.invariant.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Verdicts of the checks of client histories, in the notation of [Transcript].
class HistoryCheckTest {

    @ParameterizedTest
    @CsvFileSource(resources = "verdicts.csv", delimiter = '|', quoteCharacter = '"')
    void eachExampleHistoryGetsTheExpectedVerdict(String checks, String steps, String expected) {
        var trace = Transcript.parseTrace(steps);
        for (var name : checks.split(" ")) {
            assertThat(
                            Transcript.formatVerdict(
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
        assertThat(Transcript.formatVerdict(check.check(Transcript.parseHistory("hello"))))
                .startsWith("inconclusive");
    }

    @Test
    void aLastReadThatLacksCommittedAppendsIsALoss() {
        var trace =
                Transcript.parseTrace(
                        "transaction d append x 1 >; transaction d append x 2, append y 3 >;"
                                + " transaction d read x > [1 2]; transaction d read x, read y > []"
                                + " []");
        assertThat(IsolationLevel.findLostAppends(ClientHistory.of(trace)))
                .map(Anomaly::sentence)
                .containsExactly(
                        "the last read of list x of d (c, call 104) lacks 2 committed appends,"
                                + " beginning with 1 (c, call 101)",
                        "the last read of list y of d (c, call 104) lacks 1 committed append: 3 (c,"
                                + " call 102)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "transaction d append x 1 >; transaction d read x > []; transaction d read x > [1]",
                "call 1: transaction d append x 1; transaction d read x > []; call 1 returned",
                "call 1: transaction d append x 1; transaction d read x > []",
                "call 1: transaction d append x 1; call 1 was refused; transaction d read x > []"
            })
    void anAppendIsNotLostIfItAppearsLaterOrWasNotYetCommitted(String steps) {
        assertThat(IsolationLevel.findLostAppends(Transcript.parseHistory(steps))).isEmpty();
    }

    @Test
    void aDependencyCycleIsReportedWithOnlyItsOwnTransactions() {
        var trace =
                Transcript.parseTrace(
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
