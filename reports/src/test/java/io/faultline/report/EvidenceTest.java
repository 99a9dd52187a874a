package io.faultline.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.model.observation.ProgramObserved.ProgramHung;
import io.faultline.model.observation.ProgramObserved.ThreadDeadlock;
import io.faultline.model.observation.ProgramObserved.ThreadFreed;
import io.faultline.model.observation.ProgramObserved.ThreadStuck;
import io.faultline.report.program.Evidence;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.program.Evidence.Operation;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.OptionalInt;

/// The evidence for a failed check of programs.
class EvidenceTest {

    private static final String DURABLE = "no-acknowledged-write-lost";

    private static Evidence evidence(ProgramTrace trace) {
        return trace.result().evidence().getFirst();
    }

    private static List<String> texts(Lines lines) {
        return lines.lines().stream().map(it -> (it.host() + " " + it.text()).strip()).toList();
    }

    @Test
    void aDuplicateShowsEveryLineThatMentionsItButNoLongerValue() {
        var evidence = evidence(ProgramTrace.duplicate().checked(DURABLE));

        assertThat(evidence.operations())
                .extracting(Operation::text, Operation::witness)
                .containsExactly(
                        tuple("call 1: add orders order-1", false),
                        tuple("call 3: list orders a → order-1 order-1 order-15", true));
        assertThat(texts(evidence.mentions()))
                .containsExactly(
                        "client call 1: add orders order-1",
                        "a INFO stored order-1",
                        "b INFO stored order-1.",
                        "client call 3 returned order-1 order-1 order-15");
        assertThat(texts(evidence.faults())).containsExactly("fault 0: kill of a, until 1.102s");
        assertThat(texts(evidence.warnings()))
                .containsExactly("b WARN retry 2 took 31 ms (and 1 similar)");
    }

    @Test
    void aForbiddenLineLeadsToTheWriteOfItsValue() {
        var evidence =
                evidence(
                        ProgramTrace.duplicate()
                                .print(50_002, "client", "TWICE order-1 on node-77")
                                .violates("no printed"));

        assertThat(evidence.witness()).map(Line::text).contains("TWICE order-1 on node-77");
        assertThat(evidence.values()).containsExactly("order-1");
        assertThat(evidence.operations())
                .extracting(Operation::text)
                .containsExactly("call 1: add orders order-1");
    }

    @Test
    void missingWritesAreGroupedByTheNextCrash() {
        var trace = new ProgramTrace("server", "client");
        for (int i = 1; i <= 5; i++) {
            trace.print(i * 1000, "client", "call " + i + ": add log entry-" + i)
                    .print(i * 1000 + 1, "client", "call " + i + " returned");
            if (i >= 3 && i != 4) {
                trace.down(i * 1000 + 11, "crash", "server");
            }
        }
        trace.print(9000, "client", "call 6: list log server")
                .print(9001, "client", "call 6 returned entry-1 entry-4");

        assertThat(texts(evidence(trace.checked(DURABLE)).losses()))
                .containsExactly(
                        "server crashed 10ms after the last of 2 missing writes: entry-2 to"
                                + " entry-3, acknowledged from 2.001s to 3.001s",
                        "server crashed 10ms after the acknowledgement of entry-5");
    }

    @Test
    void aFaultDuringTheMissingWritesIsNamedAndDrawn() {
        var trace =
                new ProgramTrace("a", "client")
                        .fault(1, "slow-disk", "SlowDisk[nodes=[a]]")
                        .print(2, "client", "call 1: add log entry-1")
                        .print(3, "client", "call 1 returned")
                        .print(4, "client", "call 2: list log a")
                        .print(5, "client", "call 2 returned");
        var evidence = evidence(trace.checked(DURABLE));

        assertThat(texts(evidence.losses()))
                .containsExactly(
                        "the missing write was acknowledged during fault 0: slow-disk of a");
        assertThat(evidence.concurrentFaults())
                .extracting(Evidence.Fault::text)
                .containsExactly("fault 0: slow-disk of a");
    }

    @Test
    void aStaleReadShowsBothWritesAndShortValuesOnlyAfterTheirObject() {
        var trace =
                new ProgramTrace("server", "client")
                        .print(1, "client", "call 1: write x 1")
                        .print(2, "client", "call 1 returned")
                        .print(3, "client", "call 2: write x 2")
                        .print(4, "server", "applied x=2")
                        .print(4, "server", "2 peers are up")
                        .print(5, "client", "call 2 returned")
                        .print(6, "client", "call 3: read x")
                        .print(7, "client", "call 3 returned 1");
        var evidence = evidence(trace.checked("linearizable"));

        assertThat(evidence.operations())
                .extracting(Operation::text)
                .containsExactly("call 1: write x 1", "call 2: write x 2", "call 3: read x → 1");
        assertThat(texts(evidence.mentions()))
                .contains("server applied x=2")
                .doesNotContain("server 2 peers are up");
    }

    @Test
    void aHangShowsTheThreadsOfAllHostsThatAreStillBlocked() {
        var trace =
                new ProgramTrace("a", "b", "c")
                        .at(10, "a", new ThreadDeadlock("'x' and 'y'", "'x'\n\tat A.run(A.java:3)"))
                        .at(10, "b", new ThreadStuck("w", "spins"), new ProgramHung("main waits"))
                        .at(10, "c", new ProgramHung("main waits"))
                        .at(20, "b", new ThreadFreed("w"))
                        .down(30, "kill", "c")
                        .violates("programs-up", "not reached", OptionalInt.empty());

        assertThat(texts(evidence(trace).threads()))
                .containsExactly(
                        "a deadlock between threads 'x' and 'y'\n'x'\n\tat A.run(A.java:3)",
                        "b hung: no thread can run again, and main waits");
    }

    @Test
    void warningsAreRecognisedInCommonLogFormats() {
        var trace =
                new ProgramTrace("a")
                        .print(1, "a", "ERROR before the first fault")
                        .fault(2, "slow-disk", "SlowDisk[nodes=[a]]")
                        .print(3, "a", "[main] INFO App - state is ERROR")
                        .print(3, "a", "\u001b[33mWARN\u001b[0m coloured")
                        .print(3, "a", "{\"level\":\"error\",\"msg\":\"json\"}")
                        .print(3, "a", "java.io.IOException: closed")
                        .print(3, "a", "\tat App.main(App.java:1)")
                        .print(3, "a", "NO_ERROR")
                        .print(4, "a", "done")
                        .violates("no printed")
                        .print(5, "a", "ERROR after the failure");

        assertThat(texts(evidence(trace).warnings()))
                .containsExactly(
                        "a WARN coloured",
                        "a {\"level\":\"error\",\"msg\":\"json\"}",
                        "a java.io.IOException: closed");
    }

    @Test
    void aRunWithoutViolationHasNoEvidence() {
        assertThat(ProgramTrace.duplicate().result().evidence()).isEmpty();
    }
}
