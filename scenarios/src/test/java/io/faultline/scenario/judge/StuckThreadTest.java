package io.faultline.scenario.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ThreadFreed;
import io.faultline.model.observation.ProgramObserved.ThreadStuck;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;

/// Which threads have not got on when a run ends.
class StuckThreadTest {

    private static TraceBuilder stuckThreadTrace() {
        return new TraceBuilder()
                .by("server", 1, new ThreadStuck("main", "waits for a lock, at S.java:12"));
    }

    @Test
    void aThreadThatStillWaitsAtTheEndOfTheRunIsReported() {
        var run =
                stuckThreadTrace()
                        .by("server", 2, new ThreadFreed("a"))
                        .by("b", 3, new ProgramExited(0));
        assertThat(StuckThread.in(run.build()).orElseThrow().judgement().finding())
                .isEqualTo(
                        "thread 'main' of server waits for a lock, at S.java:12, until the run"
                                + " ends");
    }

    @Test
    void aThreadIsNotReportedIfItResumedOrItsProgramEnded() {
        var freed = stuckThreadTrace().by("server", 2, new ThreadFreed("main"));
        var exited = stuckThreadTrace().by("server", 2, new ProgramExited(0));
        var crashed = stuckThreadTrace().by("faults", 2, new NodeCrashed(new NodeId("server")));
        assertThat(StuckThread.in(freed.build())).isEmpty();
        assertThat(StuckThread.in(exited.build())).isEmpty();
        assertThat(StuckThread.in(crashed.build())).isEmpty();
    }
}
