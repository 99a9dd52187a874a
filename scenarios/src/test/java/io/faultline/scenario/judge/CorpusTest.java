package io.faultline.scenario.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.model.RecordCopier;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Hint;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.Run;
import io.faultline.scenario.Sketch;
import io.faultline.scenario.Source;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Small systems, model-labelled as correct or broken before they first ran, get the right verdict.
class CorpusTest {

    private static final Path CORPUS = Path.of("src/test/resources/corpus");

    static List<String> correctSystems() throws IOException {
        try (var files = Files.list(CORPUS)) {
            return files.map(it -> it.getFileName().toString())
                    .filter(it -> it.startsWith("correct-"))
                    .map(it -> it.replace(".yaml", ""))
                    .sorted()
                    .toList();
        }
    }

    private static Sketch system(String name) {
        return Sketch.of(Source.of(CORPUS.resolve(name + ".yaml")));
    }

    private static Verdict verdict(Sketch system) {
        return Run.briefly(system.scenario(), new Run.Options("", "")).verdict();
    }

    /// With the line of a hint or of a message under `expect`.
    private static Sketch stating(Sketch system, String line) {
        return system.with(
                "expect.recovered",
                line.substring(line.indexOf("recovered: ") + "recovered: ".length()));
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("correctSystems")
    void noCorrectSystemFailsInAHundredSeeds(String name) {
        var scenario = system(name).scenario();
        for (int seed = 1; seed <= 100; seed++) {
            var verdict = Run.briefly(scenario.withSeed(seed), new Run.Options("", "")).verdict();
            assertThat(verdict.answer()).as("seed %s: %s", seed, verdict).isEqualTo(Answer.HELD);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "broken-cold-shard-errors, reads failed",
        "broken-deadlock, 2 of 2 hosts gave nothing else",
        "broken-evicted, member2 is up",
        "broken-limiter-clock, calls to api were refused",
        "broken-lost-quorum, did not recover",
        "broken-no-leader, against 1 without faults",
        "broken-poison, has exited",
        "broken-pool-leak, did not recover",
        "broken-stuck-lock, of 8 keys got nothing else",
        "dead-group, calls to shard4 were refused",
        "threshold-hides-shard, calls to shard4 were refused"
    })
    void aBrokenSystemViolatesLivenessAndItsTwinHolds(String name, String words) {
        var broken = verdict(system(name));

        assertThat(broken.exitCode()).as(broken::toString).isEqualTo(3);
        assertThat(broken.violations().getFirst().finding())
                .contains(words)
                .doesNotContain("progress: off", "unrecovered");
        assertThat(verdict(system(name).with("bug", "false")).exitCodeAllowingVacuous()).isZero();
    }

    @Tag("extended")
    @Test
    void aRetryStormViolatesLivenessAlthoughTheScenarioForbidsOnlyACascade() {
        assertThat(verdict(system("broken-retry-storm")).exitCode()).isEqualTo(3);
    }

    @Test
    void aSystemMustSurviveAPermanentFaultOnlyWithinItsBudget() {
        var sharded = system("dead-minority").with("phases.quiet", "5s");

        assertThat(verdict(sharded).exitCode()).isEqualTo(3);
        assertThat(verdict(sharded.with("failover", "true")).answer()).isEqualTo(Answer.HELD);
        assertThat(
                        verdict(
                                        Sketch.of(
                                                RecordCopier.in(
                                                        sharded.scenario(),
                                                        "budget",
                                                        Optional.empty())))
                                .answer())
                .isEqualTo(Answer.INCONCLUSIVE);
    }

    @ParameterizedTest
    @CsvSource({
        "broken-dead-standby, acquire by node has stopped, bug, false",
        "broken-watchers-die, poll by watcher has stopped, bug, false",
        "slowed-work, put by shipper has slowed down, after, 100ms"
    })
    void changedWorkIsAHintWhoseLineMakesItAViolation(
            String name, String hint, String parameter, String healthy) {
        var system = system(name);
        var guess = verdict(system);
        var stated = stating(system, guess.hints().getFirst().check());

        assertThat(guess.answer()).isEqualTo(Answer.HELD);
        assertThat(guess.hints()).map(Hint::name).startsWith(hint);
        assertThat(verdict(system.never("anything")).exitCode()).isEqualTo(3);
        assertThat(verdict(stated).exitCode()).isEqualTo(3);
        assertThat(verdict(stated.with(parameter, healthy)).answer()).isEqualTo(Answer.HELD);
    }

    @Test
    void theLineOfAViolationExcusesItsSymptomAndNoOther() {
        var evicted = system("broken-evicted");
        var excused =
                evicted.with(
                        "expect.recovered",
                        "{ except: [{ symptom: wrong-belief, host: member }] }");
        var other =
                evicted.with("expect.recovered", "{ except: [{ symptom: down, host: member }] }");
        var group = system("dead-group");

        assertThat(verdict(excused).answer()).isEqualTo(Answer.HELD);
        assertThat(verdict(other).exitCode()).isEqualTo(3);
        assertThat(
                        verdict(stating(group, verdict(group).violations().getFirst().finding()))
                                .answer())
                .isEqualTo(Answer.HELD);
    }

    @Test
    void aRunWithoutAClientABeliefOrAGoalSaysThatItCoversOnlySafety() {
        assertThat(system("broken-watchers-die").run().summary())
                .startsWith("HELD  watchers-die (safety only, 1 hint)");
        assertThat(system("correct-members").run().summary()).startsWith("HELD  members\n");
    }

    @Test
    void aStatedDeadlineEndsABrokenRunSooner() {
        var run = system("broken-evicted").with("expect.progress", "5s").run();

        assertThat(run.result().verdict().exitCode()).isEqualTo(3);
        assertThat(run.result().outcome().clock().nanos()).isLessThan(100_000_000_000L);
    }

    @Test
    void workThatTheSystemDoesNotHaveIsRefused() {
        var misspelt =
                system("broken-dead-standby")
                        .with(
                                "expect.recovered",
                                "{ work: [{ by: node9, of: aquire, atMost: 1/s }] }");

        assertThatThrownBy(misspelt::scenario)
                .hasMessageContainingAll(
                        "unknown host or group 'node9'", "unknown work 'aquire'", "acquire");
    }
}
