package io.faultline.scenario.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Retelling;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.report.TraceBuilder;
import io.faultline.report.invariant.history.ClientHistory;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// What led to something that a program has printed.
class ProgramCausesTest {

    private static final FaultInjected CRASH = TraceBuilder.injection(0, "crash", "", List.of());

    /// What led to the answer of a look at what was written before a crash.
    private static CausalChain causalChain(String found) {
        var told = new Retelling();
        addEntry(told, 1, "writer", printedLine("call 1: add entries a"));
        addEntry(told, 2, "writer", printedLine("call 1 returned"));
        addEntry(told, 3, "faults", CRASH);
        addEntry(told, 4, "reader", printedLine("call 1: list entries server"));
        addEntry(told, 5, "reader", printedLine("call 1 returned " + found));
        var trace = told.trace();
        var loss = ProgramCauses.of(trace.get(4), trace, ClientHistory.of(trace));
        return CausalChain.to(4, loss, trace, Duration.ofSeconds(1), Optional.empty());
    }

    private static Printed printedLine(String line) {
        return new Printed(line, false);
    }

    private static void addEntry(Retelling told, int second, String actor, Observation what) {
        var entry =
                new Trace.Entry(
                        second - 1,
                        new SimTime(second * 1_000_000_000L),
                        actor,
                        what,
                        Trace.NO_CAUSE);
        told.add(entry, what);
    }

    @Test
    void aLostWriteIsBlamedOnTheFirstFaultAfterItsAcknowledgement() {
        var chain = causalChain("b");
        assertThat(chain.isComplete()).isTrue();
        assertThat(chain.steps().stream().map(CausalChain.Step::text))
                .containsExactly(
                        "fault 0 begins: crash",
                        "reader: call 1 returned b, because a write acknowledged at 2.000s is"
                                + " missing");
    }

    @Test
    void noFaultIsToBlameWhereNothingIsLost() {
        assertThat(causalChain("a").isComplete()).isFalse();
    }

    @Test
    void longLinesAreCutOff() {
        assertThat(causalChain("b".repeat(1000)).steps().getLast().sentence())
                .hasSize(109)
                .endsWith("…");
    }
}
