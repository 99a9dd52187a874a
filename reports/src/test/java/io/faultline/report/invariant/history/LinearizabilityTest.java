package io.faultline.report.invariant.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.history.Called;
import io.faultline.model.history.Operation;
import io.faultline.model.history.Refused;
import io.faultline.model.history.Returned;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Verdicts on what programs print, in the notation of [Transcript].
class LinearizabilityTest {

    private static String verdict(String steps) {
        return Transcript.formatVerdict(Linearizability.check(Transcript.parseHistory(steps)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    held     | call 1: write x b; read x >; read x > b; call 1 returned
                    violated | call 1: write x b; read x > b; read x >; call 1 returned
                    held     | call 1: write x a; read x >; read x > a
                    violated | call 1: write x a; call 1 was refused; read x > a
                    held     | write x a >; swap x a b > true; swap x a c > false; read x > b
                    violated | write x a >; swap x a b > true; swap x a c > true
                    held     | add s a > true; add s a > false; remove s a > true; contains s a > false
                    held     | call 1: add s b; add s a >; list s n1 > a b; list s n2 > b a
                    violated | call 1: add s b; add s a >; list s n1 > a b; list s n2 > a
                    violated | call 1: list s n1; add s a >; add s b >; call 1 returned b
                    violated | add s a >; list s n1 > a a
                    held     | add s a >; add s a >; list s n1 > a a; list s n2 > a
                    held     | add q a >; add q b >; take q > b; take q > a; take q >
                    violated | add q a >; take q > a; take q > a
                    held     | add q a >; add q a >; take q > a; take q > a; take q >
                    violated | add q a >; add q a >; take q > a; take q >
                    held     | call 1: add q a; call 1 has no answer; add q a >; take q > a; take q > a
                    held     | call 1: take q; add q a >; take q >
                    violated | call 1: take q; add q a >; add q b >; take q >
                    violated | call 1: take q; call 1 was refused: closed; add q a >; take q >
                    violated | add q a >; call 1: take q; add q b >; take q > a; call 1 returned; take q > b
                    held     | @a acquire l >; @a release l >; @b acquire l >
                    violated | @a acquire l >; @b release l >; @b acquire l >
                    held     | @a acquire l >; @a crash; @b acquire l >
                    violated | @a acquire l >; @a release l >; @b acquire l >; @a crash; @a acquire l >
                    violated | @a acquire l >; @a release l >; @a crash; @a acquire l >; @b acquire l >
                    held     | @a acquire l > true; @b acquire l > false
                    """)
    void exampleHistoriesGetTheExpectedLinearizabilityVerdict(String expected, String steps) {
        assertThat(verdict(steps)).startsWith(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    12:00 INFO call 1: write x NEW; 12:01 INFO call 1 returned                  | NEW
                    call 1: write x NEW; call 1 returns                                         | NEW
                    call 1: write x NEW; call 1: returned                                       | NEW
                    Call #1:  WRITE  x NEW; Call #1 Returned: ok                                | NEW
                    call 98765432109876543210: write x NEW; call 98765432109876543210 returned  | NEW
                    call t1-7: write x NEW; call t1-7 returned                                  | NEW
                    call -3: write x NEW; call -3 returned                                      | NEW
                    call 1: write x two words; call 1 returned                                  | two words
                    call 1: write x NEW; call 1 has no answer; call 1 returned                  | NEW
                    call 1: write x NEW; call 1: write x NEW; call 1 returned                   | NEW
                    call 1: read x; call 1 timed out; call 1: write x NEW; call 1 returned      | NEW
                    call 1: read x; crash; call 1: write x NEW; call 1 returned                 | NEW
                    """)
    void variantsOfCallLinesAreUnderstood(String write, String value) {
        assertThat(verdict("write x old >; " + write + "; read x > " + value)).startsWith("held");
        assertThat(verdict("write x old >; " + write + "; read x > old")).startsWith("violated");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    read x > null
                    add q a >; take q > a; take q > null
                    add q a >; add q b >; take q > a b; take q >
                    add q a b >; take q > a b
                    add s a > ok; add s b >; list s n1 > [a, b]; list s > b,a
                    add s a,b >; list s n1 > a,b
                    """)
    void variantsOfResponsesAreUnderstood(String steps) {
        assertThat(verdict(steps)).startsWith("held");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    call 1: get x; call 1 returned 0                               | call 1: get x
                    @d INFO call 1: put x 2; @d INFO call 1 returned               | INFO call 1: put x 2
                    call 1: put x 2; read x > 2                                    | call 1: put x 2
                    call 1 put x 2; call 1 returned; read x > 2                    | call 1 put x 2
                    call 1 write x 2; read x > 2                                   | call 1 write x 2
                    call: write x 2; read x > 2                                    | call: write x 2
                    call 1: write x; call 1 returned; read x >                     | call 1: write x
                    call 1: swap x 1; call 1 returned true                         | call 1: swap x 1
                    call 1: read x y                                               | call 1: read x y
                    call 1: write x 2; call 1 ok; read x > 1                       | call 1 ok
                    call 1: write x 2; call 1: done; read x > 1                    | call 1: done
                    call 1 returned 7                                              | call 1 returned 7
                    call 1: read x; @d call 1 returned 7                           | call 1 returned 7
                    call 1: read x; call 1 returned 1; call 1 returned 7           | call 1 returned 7
                    call 1: write x 2; call 1: read y; call 1 returned; read x > 1 | call 1 returned
                    call 1: swap x 1 2; call 1 returned yes                        | call 1 returned yes
                    call 1: add s a b; call 1 returned; list s n1 > a b            | call 1: add s a b
                    """)
    void aLineThatIsNotUnderstoodIsQuoted(String steps, String quoted) {
        assertThat(verdict("write x 1 >; read x > 1; " + steps))
                .startsWith("inconclusive: the line '" + quoted + "' of ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    call me later
                    recall 5: write x 2
                    DEBUG rpc call 12: deadline exceeded
                    WARN system call 4 returned -1
                    call 3 of 5 is slow
                    retrying call 3
                    @server call 17: incoming from 10.0.0.2
                    @server INFO call 8 returned 200
                    @server Call 3: read timed out
                    @server call 3: list of peers
                    call 1: read x; call 1 has no answer: IOException: call 9 returned 500
                    """)
    void ordinaryLogLinesAreIgnored(String line) {
        assertThat(verdict("write x 1 >; " + line + "; read x > 1")).startsWith("held");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    violated     | write x 1 >; read x > 2; put x 2 >
                    violated     | write x 1 >; put y 2 >; read x > 2
                    violated     | write x 1 >; get x > 1; read x > 2
                    violated     | write x 1 >; call 9 returned; read x > 2
                    inconclusive | write x 1 >; put(x,2) >; read x > 2
                    inconclusive | write x 1 >; clear >; read x >
                    """)
    void aViolationIsReportedUnlessAnUnparsedLineMayExplainIt(String expected, String steps) {
        assertThat(verdict(steps)).startsWith(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    no call returned                | call 1: read x
                    'x' was written, but no read    | write x 1 >; call 1: read x; call 1 has no answer
                    'y' was written, but no read    | write x 1 >; read x > 1; write y 1 >
                    'q' was written, but no read    | read x >; read y >; add q a >; call 1: take q
                    n2 was asked for 's' 1 time and | add s a >; list s n1 > a; call 1: list s n2
                    n2 was asked for 's' 1 time and | add s a >; list s n1 > a; call 1: list s n2; call 1 was refused
                    """)
    void aCheckThatSawNothingIsInconclusive(String reason, String steps) {
        assertThat(verdict(steps)).startsWith("inconclusive: " + reason);
    }

    @Test
    void theVerdictCountsOperationsAndObjectsThatWereNeverRead() {
        assertThat(verdict("write x 1 >; read x > 1; read y >; write z 1 >"))
                .isEqualTo(
                        "held: the history is linearizable (4 operations on 3 objects; 1 object"
                                + " never read)");
    }

    @Test
    void aViolationNamesTheOperations() {
        assertThat(verdict("write x 1 >; @d write x 2 >; read x > 1"))
                .isEqualTo(
                        "violated: 'read x → 1' (c, call 103) cannot be linearized with 'write x 1'"
                                + " (c, call 101) and 'write x 2' (d, call 102): the read is"
                                + " stale");
        assertThat(verdict("add q a >; add q b >; take q > b; take q >; take q > a"))
                .isEqualTo(
                        "violated: 'take q → nothing' (c, call 104) cannot be linearized with 'add"
                                + " q a' (c, call 101)");
        assertThat(verdict("@a acquire l >; @b acquire l >"))
                .isEqualTo(
                        "violated: 'acquire l' (b, call 102) cannot be linearized with 'acquire l'"
                                + " (a, call 101)");
        assertThat(verdict("call 1: add s a; list s n1 > a; list s n2 >"))
                .isEqualTo(
                        "violated: 'list s n2 → nothing' (c, call 103) cannot be linearized with"
                                + " 'add s a' (c, call 1, no response) and 'list s n1 → a' (c, call"
                                + " 102)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    write x 1 >; write x 2 >; read x > 1                   | 1       | write x 2
                    write x 1 >; read x >                                  | nothing | write x 1
                    write x 1 >; call 1: write x 2; read x > 2; read x > 1 | 1       | read x → 2
                    write x 1 >; swap x 1 2 > true; read x > 2; read x > 1 | 1       | swap x 1 2 → true
                    """)
    void aStaleReadIsSummarizedWithTheCallThatRevealedANewerValue(
            String steps, String value, String newer) {
        assertThat(Linearizability.check(Transcript.parseHistory(steps)).anomalies())
                .extracting(Anomaly::summary)
                .containsExactly(
                        "stale read: 'read x → %s' returned an old value after '%s' had completed"
                                .formatted(value, newer));
    }

    @ParameterizedTest
    @CsvSource({"write x 1 >; read x > 2", "write x 1 >; swap x 1 2 > true; swap x 1 3 > true"})
    void otherViolationsAreNotCalledStaleReads(String steps) {
        assertThat(verdict(steps)).startsWith("violated").doesNotContain("stale");
    }

    @Test
    void anActorMayReuseTheNumberOfACallThatItGaveUp() {
        var trace =
                new TraceBuilder()
                        .at(1, new Called(1, "x", Operation.WRITE, "a"), new Returned(1, ""))
                        .at(2, new Called(2, "x", Operation.WRITE, "b"))
                        .at(3, new Called(1, "x", Operation.READ), new Returned(1, "b"))
                        .at(4, new Called(2, "x", Operation.WRITE, "c"), new Refused(2));
        assertThat(Transcript.formatVerdict(Linearizability.check(ClientHistory.of(trace.build()))))
                .startsWith("held");
    }
}
