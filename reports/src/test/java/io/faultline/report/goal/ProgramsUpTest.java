package io.faultline.report.goal;

import static io.faultline.report.goal.Judging.held;
import static io.faultline.report.goal.Judging.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.ProgramObserved.PortClosed;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.report.TraceBuilder;
import io.faultline.report.verdict.Answer;

import org.junit.jupiter.api.Test;

import java.util.List;

class ProgramsUpTest {

    private static final ProgramsUp GOAL = new ProgramsUp();

    /// Two servers, of which one leads, and a client; the leader crashes at 1 s.
    private static TraceBuilder traceWithLeaderCrash() {
        return new TraceBuilder()
                .by("zk1", 0, new ProgramStarted(1), new PortOpened(2181), new PortOpened(2888))
                .by("zk2", 0, new ProgramStarted(1), new PortOpened(2181))
                .by("client", 0, new ProgramStarted(1), new PortOpened(40_000))
                .by("faults", 1_000, TraceBuilder.injection(0, "crash", "", List.of()))
                .by("zk1", 1_000, new PortClosed(2181), new PortClosed(2888))
                .by("zk1", 1_000, new NodeCrashed(new NodeId("zk1")));
    }

    private static void assertViolated(TraceBuilder story, String finding) {
        assertThat(judge(GOAL, story))
                .returns(Answer.VIOLATED, it -> it.answer())
                .returns("not reached, due by 5.000s: " + finding, it -> it.finding());
    }

    @Test
    void theGoalIsReachedWhenAllProgramsRunAndEveryPortHasItsListeners() {
        held(
                GOAL,
                traceWithLeaderCrash()
                        .by("zk2", 2_000, new PortOpened(2888))
                        .by("zk1", 3_000, new ProgramStarted(2))
                        .by("zk1", 4_000, new PortOpened(2181)),
                "reached at 4.000s");
    }

    @Test
    void aViolationNamesTheProgramsAndPortsThatDidNotRecover() {
        assertViolated(
                traceWithLeaderCrash().by("zk2", 2_000, new PortOpened(2888)),
                "zk1 is not running, port 2181 has 1 listener instead of 2");
        assertViolated(
                traceWithLeaderCrash()
                        .by("zk1", 2_000, new ProgramStarted(2), new PortOpened(2181))
                        .by("zk1", 3_000, new PortClosed(2181), new ProgramExited(10)),
                "zk1 exited with code 10, port 2181 has 1 listener instead of 2, port 2888 has 0"
                        + " listeners instead of 1");
    }

    @Test
    void aProgramThatExitedSuccessfullyNeedNotBeRunning() {
        held(
                GOAL,
                traceWithLeaderCrash()
                        .by("zk1", 2_000, new ProgramStarted(2), new PortOpened(2181))
                        .by("zk1", 3_000, new PortOpened(2888))
                        .by("client", 4_000, new ProgramExited(0)),
                "reached at 3.000s");
    }
}
