package io.faultline.report.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.kernel.SimTime;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.report.Phases;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Runs of a minute, whose chaos phase lasts from 10 s to 40 s. Times are in milliseconds.
class ProgramMetricsTest {

    private static final long MILLI = 1_000_000;
    private static final SimTime END = new SimTime(60_000 * MILLI);
    private static final Frame RUNNING =
            new Frame(
                    new Phases(new SimTime(10_000 * MILLI), new SimTime(40_000 * MILLI), END),
                    _ -> null,
                    true,
                    Optional.empty());

    private final TraceBuilder trace = new TraceBuilder();

    private void print(String program, long millis, String line) {
        trace.by(program, millis, new Printed(line, false));
    }

    private void call(String what, long from, long to, String outcome) {
        print("client", from, "call " + from + ": " + what);
        print("client", to, "call " + from + " " + outcome);
    }

    private Measurement measurement(String part) {
        return Part.parse(part).of(trace.build(), RUNNING.endedAt(END));
    }

    private List<Long> samples(String part) {
        var millis = new ArrayList<Long>();
        ((Samples) measurement(part))
                .forEach((nanos, count) -> {
                    for (int i = 0; i < count; i++) {
                        millis.add(nanos / MILLI);
                    }
                });
        return millis;
    }

    @Test
    void answeredCallsAreMeasuredByOperationAndPhaseAndIdleTimeIsNoGap() {
        call("write x 1", 1_000, 1_005, "returned");
        call("read x", 20_000, 20_002, "returned 1");

        assertThat(samples("client.latency")).containsExactly(2L, 5L);
        assertThat(samples("client.latency{operation:write}")).containsExactly(5L);
        assertThat(samples("client.latency{during:chaos}")).containsExactly(2L);
        assertThat(samples("client.latency{node:other}")).isEmpty();
        assertThat(samples("success.gap")).containsExactly(2L, 5L);
        assertThat(measurement("error.rate")).isEqualTo(new Ratio(0, 2));
        assertThat(measurement("requests.answered{operation:read}")).isEqualTo(new Tally(1));
    }

    @Test
    void callsThatFailAtOnceLastUntilTheOperationSucceedsAgain() {
        call("write x 1", 11_000, 11_001, "was refused");
        call("read x", 12_000, 12_001, "returned");
        call("write x 2", 13_000, 13_001, "has no answer");
        call("write x 3", 15_000, 15_005, "returned");

        assertThat(samples("client.latency{operation:write}")).containsExactly(5L, 2_005L, 4_005L);
        assertThat(samples("success.gap{operation:write}")).containsExactly(4_005L);
        assertThat(samples("success.gap")).containsExactly(1_001L, 3_004L);
        assertThat(measurement("error.rate{operation:write}")).isEqualTo(new Ratio(2, 3));
        assertThat(measurement("requests.failed")).isEqualTo(new Tally(2));
    }

    @Test
    void aCallThatNeverReturnsLastsUntilTheEndOfTheRunAndCountsInThePhaseWhereItBegan() {
        call("write x 1", 1_000, 1_005, "returned");
        print("client", 15_000, "call 2: write x 2");

        assertThat(samples("client.latency{during:chaos}")).containsExactly(45_000L);
        assertThat(samples("success.gap")).containsExactly(5L, 45_000L);
        assertThat(samples("success.gap{during:chaos}")).containsExactly(25_000L);
        assertThat(samples("success.gap{during:quiet}")).containsExactly(20_000L);
        assertThat(measurement("error.rate")).isEqualTo(new Ratio(1, 2));
    }

    @Test
    void aCallInFlightWhenItsClientCrashesOrTheRunEndsIsNoError() {
        print("client", 15_000, "call 1: write x 1");
        trace.by("faults", 15_003, new NodeCrashed(new NodeId("client")));
        call("write x 2", 30_000, 30_005, "returned");
        print("client", 59_998, "call 2: write x 3");

        assertThat(samples("success.gap")).containsExactly(2L, 3L, 5L);
        assertThat(measurement("error.rate")).isEqualTo(new Ratio(0, 1));
    }

    @Test
    void aClientThatDiesOfAFailedCallDoesNotEndTheOutage() {
        call("write x 1", 1_000, 1_005, "returned");
        print("client", 15_000, "call 2: write x 2");
        trace.by("client", 15_001, new ProgramExited(1));

        assertThat(samples("client.latency")).containsExactly(5L, 45_000L);
        assertThat(measurement("error.rate")).isEqualTo(new Ratio(1, 2));
    }

    @Test
    void aWorkloadThatEndsDuringAFaultIsNotChargedForTheRestOfTheRun() {
        call("write x 1", 1_000, 1_005, "returned");
        call("write x 2", 38_000, 39_000, "has no answer");
        call("read x", 55_000, 55_002, "returned 1");

        assertThat(samples("client.latency")).containsExactly(2L, 5L, 1_000L);
    }

    @Test
    void anOperationThatNeverWorkedIsNotFastBecauseOthersWork() {
        call("write x 1", 1_000, 1_001, "was refused");
        call("read x", 2_000, 2_002, "returned");

        assertThat(samples("client.latency{operation:write}")).containsExactly(59_000L);
    }

    @Test
    void aSlowCallHasNotFailedWhileTheRunContinues() {
        print("client", 1_000, "call 1: write x 1");
        print("server", 30_000, "still working");

        assertThat(Part.parse("requests.failed").of(trace.build(), RUNNING))
                .isEqualTo(new Tally(0));
        assertThat(measurement("requests.failed")).isEqualTo(new Tally(1));
    }

    @Test
    void linesAreCountedByTextProgramAndPhase() {
        print("a", 1_000, "elected: a, term 1");
        print("b", 11_000, "elected: b, term 2");
        print("b", 12_000, "ready");

        assertThat(measurement("lines.printed")).isEqualTo(new Tally(3));
        assertThat(measurement("lines.printed{line:/elected/}")).isEqualTo(new Tally(2));
        assertThat(measurement("lines.printed{line:elected}")).isEqualTo(new Tally(0));
        assertThat(measurement("lines.printed{line:ready,node:b}")).isEqualTo(new Tally(1));
        assertThat(measurement("lines.printed{line:/, term|d: ., x:y/,during:chaos}"))
                .isEqualTo(new Tally(1));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Part.parse("lines.printed{line:/(/}"))
                .withMessageContaining("not a valid regular expression");
    }
}
