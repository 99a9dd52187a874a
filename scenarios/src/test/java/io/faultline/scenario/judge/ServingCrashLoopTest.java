package io.faultline.scenario.judge;

import static io.faultline.model.history.Operation.READ;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.NodeEntity;
import io.faultline.report.Result;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.InlineRuns;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;

/// A host that keeps crashing has not recovered, even if it serves its clients in between.
class ServingCrashLoopTest {

    @Entity
    static class Server extends NodeEntity {
        private final int crashes;

        Server(int crashes) {
            this.crashes = crashes;
        }

        @Override
        protected void start() {
            int starts = disk().get("starts", 0);
            disk().put("starts", starts + 1);
            disk().sync();
            if (starts < crashes) {
                after(Duration.ofSeconds(15), () -> exit("out of memory"));
            }
        }

        public String read() {
            return "";
        }
    }

    @Entity
    static class Client extends NodeEntity {
        @Override
        protected void start() {
            while (true) {
                sleep(Duration.ofMillis(500));
                invoke(READ, "x", all(Server.class).getFirst()::read);
            }
        }
    }

    private static Result run(int crashes, String expect) {
        return InlineRuns.run(
                """
                entities:
                  server: { class: %1$s$$Server, crashes: %2$s, restartAfter: 1ms }
                  client: { class: %1$s$$Client }
                phases: { warmup: 5s, chaos: 35s }
                expect: { %3$s }
                """,
                ServingCrashLoopTest.class.getName(), crashes, expect);
    }

    @ParameterizedTest
    @ValueSource(strings = {"never: [uncaught-exception]", "observed: [{ program-exited: {} }]"})
    void aLoopDoesNotHold(String expect) {
        var end = InlineRuns.judgement(run(1000, expect), "the system ends healthy");

        assertThat(end.answer()).isEqualTo(Answer.VIOLATED);
        assertThat(end.finding()).contains("server has exited");
    }

    @ParameterizedTest
    @CsvSource({
        "3, 'observed: [{ program-exited: {} }]'",
        "1000, 'observed: [{ count: 2, program-exited: {} }]'",
        "1000, 'sometimes: [unplanned-exit]'"
    })
    void crashesThatEndOrThatTheScenarioAcceptsHold(int crashes, String expect) {
        var verdict = run(crashes, expect).verdict();

        assertThat(verdict.answer()).as("%s", verdict).isEqualTo(Answer.HELD);
    }
}
