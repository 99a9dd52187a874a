package io.faultline.scenario.entity;

import static io.faultline.model.entity.Messages.all;
import static io.faultline.model.entity.Messages.call;
import static io.faultline.model.entity.Messages.response;
import static io.faultline.scenario.entity.EntityRuns.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.faultline.client.RefusedException;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;
import io.faultline.model.history.Operation;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.DirectedRun;
import io.faultline.scenario.Sketch;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A test can drive a run of entities step by step.
class DirectedRunTest {
    private static final Sketch LOGS = scenario(Log.class, 3).quiet("2s");

    /// The first replica appends a number each second.
    static class Log extends NodeEntity {
        private final List<Integer> entries = new ArrayList<>(disk().get("entries", List.of()));
        private int ticks;

        @Override
        protected void start() {
            if (index() == 0) {
                become("leader");
                every(ofSeconds(1), this::tick);
            }
        }

        private void tick() {
            int entry = ++ticks;
            others(Log.class).forEach(it -> it.append(entry));
        }

        public void append(int entry) {
            entries.add(entry);
            disk().put("entries", entries);
            disk().sync();
        }

        public int size() throws RefusedException {
            if (is("leader")) {
                throw new RefusedException("ask a follower");
            }
            return entries.size();
        }

        @Invariant
        static boolean hasNoNegativeEntry(Log log) {
            return log.entries.stream().allMatch(it -> it >= 0);
        }

        @Invariant(eventually = true)
        static boolean allRun(List<Log> logs) {
            return logs.size() == 3;
        }
    }

    private static List<Integer> entries(DirectedRun run, String log) {
        return run.field(log, "entries");
    }

    @Test
    void itRunsForATimeOrUntilACondition() {
        try (var run = LOGS.start()) {
            assertThat(run.withRole("leader")).containsExactly("e1");
            run.runFor(ofMillis(1500));
            assertThat(entries(run, "e2")).containsExactly(1);
            run.runUntil(() -> entries(run, "e2").size() == 3);
            assertThat(run.now()).isEqualTo(ofMillis(3010));
            assertThat(run.disk("e2")).containsEntry("entries", List.of(1, 2, 3));
        }
    }

    @Test
    void itDropsAMessageByItsArgument() {
        try (var run = LOGS.start()) {
            run.drop(call("append").to("e2").where("entry", 2));
            run.runFor(ofMillis(3500));
            assertThat(entries(run, "e2")).containsExactly(1, 3);
            assertThat(entries(run, "e3")).containsExactly(1, 2, 3);
        }
    }

    @Test
    void heldMessagesArriveInTheOrderOfTheirRelease() {
        try (var run = LOGS.start()) {
            run.hold(call("append").to("e2"));
            run.runFor(ofMillis(4500));
            assertThat(run.underway(all())).hasSize(4);
            run.deliver(call("append"), 1);
            run.duplicate(call("append").to("e2"), 0);
            run.lose(call("append").to("e2"), 1);
            run.release(all());
            run.runFor(ofMillis(100));
            assertThat(entries(run, "e2")).containsExactly(3, 4, 1, 4);
        }
    }

    @Test
    void aHeldTimerFiresOnlyWhenItIsToldOrItsMessageIsAwaited() {
        try (var run = LOGS.start()) {
            run.holdTimers();
            run.runFor(ofSeconds(5));
            assertThat(run.<Integer>field("e1", "ticks")).isZero();
            run.fire("e1", "tick");
            run.deliver(call("append").from("e1").to("e2").where("entry", 3));
            assertThat(entries(run, "e2")).containsExactly(1, 2, 3);
        }
    }

    @Test
    void itCallsAnEntityAsAClient() throws Exception {
        try (var run = LOGS.start()) {
            var follower = run.entity("e2", Log.class);
            run.send(() -> follower.append(7));
            run.runFor(ofMillis(100));
            assertThat(run.call(follower::size)).isOne();
            assertThatThrownBy(() -> run.call(run.entity("e1", Log.class)::size))
                    .isInstanceOf(RefusedException.class);
            run.hold(response("size"));
            var size = run.submit(follower::size);
            assertThatThrownBy(size::get).hasMessageContaining("runUntil");
            run.deliver(response("size"));
            assertThat(size.get()).isOne();
        }
    }

    @Test
    void itsOperationsAreCheckedWithTheHistory() throws Exception {
        for (var answer : List.of("a", "b")) {
            var run = LOGS.always("linearizable").start();
            var follower = run.entity("e2", Log.class);
            run.invoke(Operation.WRITE, "x", "a", follower::size);
            run.crash("e3");
            run.runFor(ofSeconds(1));
            run.invoke(Operation.READ, "x", List.of(), () -> answer);
            var result = run.finish();
            assertThat(result.result().verdict().answer())
                    .as(result::summary)
                    .isEqualTo("a".equals(answer) ? Answer.HELD : Answer.VIOLATED);
        }
    }

    @Test
    void aFaultLastsUntilItIsHealed() {
        try (var run = LOGS.start()) {
            var cut = run.inject("isolation: { nodes: [e2] }");
            run.runFor(ofMillis(1500));
            cut.heal();
            run.runFor(ofSeconds(1));
            assertThat(entries(run, "e2")).containsExactly(2);
        }
    }

    @Test
    void aCrashInASyncLosesItsWrites() {
        try (var run = LOGS.start()) {
            run.crashAtSync("e2", 2);
            run.runUntil(() -> !run.isRunning("e2"));
            run.restart("e2");
            assertThat(entries(run, "e2")).containsExactly(1);
        }
    }

    @Test
    void eventualInvariantsWaitUntilTheTestHasEnded() {
        try (var run = LOGS.start()) {
            run.crash("e2");
            run.runFor(ofSeconds(100));
            run.finish().mustHold();
        }
    }

    @Test
    void aViolationFailsTheTestWithAReportThatHasTheStates() throws IOException {
        var run = LOGS.start();
        run.runUntil(() -> entries(run, "e2").size() == 2);
        run.send(() -> run.entity("e2", Log.class).append(-7));
        var message = catchThrowable(run::close).getMessage();
        assertThat(message).contains("VIOLATED", "hasNoNegativeEntry", "-Dfaultline.seeds=1");
        assertThat(
                        Files.readString(
                                Path.of(URI.create(message.substring(message.indexOf("file:"))))))
                .contains("[1, 2, -7]");
    }

    @Test
    void aStepThatDoesNotHappenFails() {
        try (var run = LOGS.start()) {
            assertThatThrownBy(() -> run.deliver(call("append").from("e2")))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("did not happen")
                    .hasMessageContaining("append from e2 is sent");
            assertThatThrownBy(() -> run.fire("e2", "tick"))
                    .hasMessageContaining("e2 fires the timer 'tick'");
            assertThatThrownBy(() -> run.runUntil(ofSeconds(1), () -> false))
                    .hasMessageContaining("did not happen");
            assertThatThrownBy(() ->
                            run.runUntil(ofSeconds(1), () -> !run.withRole("laeder").isEmpty()))
                    .hasMessageContaining("no entity had the role 'laeder'");
        }
    }

    @Test
    void aStringSelectsTheArgumentThatPrintsAsIt() {
        try (var run = LOGS.start()) {
            run.drop(call("append").where("entry", "1"));
            run.runFor(ofSeconds(3));

            assertThat(run.<List<Integer>>field("e2", "entries")).startsWith(2);
        }
    }

    @Test
    void aMisspeltNameIsAnError() {
        try (var run = LOGS.start()) {
            assertThatThrownBy(() -> run.hold(call("apend")))
                    .hasMessageContaining("known: append, size");
            assertThatThrownBy(() -> run.drop(call("append").where("entrie", 1)))
                    .hasMessageContaining("parameter 'entrie'; known: entry");
            assertThatThrownBy(() -> run.drop(all().to("e4")))
                    .hasMessageContaining("no entity 'e4'");
            assertThatThrownBy(() -> run.field("e1", "entrys")).hasMessageContaining("entries");
            assertThatThrownBy(() -> run.inject("crash: { nodes: [e9] }"))
                    .hasMessageContaining("e9");
        }
    }
}
