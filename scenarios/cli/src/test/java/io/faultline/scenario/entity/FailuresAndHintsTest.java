package io.faultline.scenario.entity;

import static io.faultline.scenario.entity.EntityRuns.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import static java.time.Duration.ofMillis;

import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Sketch;
import io.faultline.scenario.Source;
import io.faultline.scenario.campaign.Signature;
import io.faultline.scenario.cli.Main;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// In `search`, `shrink` and `explain`, no failure hides another, and no hint gets lost.
class FailuresAndHintsTest {
    private static final String QUORUM_LOSS = "never quorum-loss";
    private static final String HINT = "resend by e keeps repeating";
    private static final String CHECK = "recovered: { work: [{ by: e, of: resend, atMost:";

    @TempDir private Path directory;

    /// Its counter is never synced, so a crash sets it back.
    static class Counter extends NodeEntity {
        private int value = disk().get("value", 0);

        Counter() {
            every(
                    ofMillis(500),
                    () -> {
                        value++;
                        disk().put("value", value);
                        others(Counter.class).forEach(Counter::ping);
                    });
        }

        public void ping() {
            // It only has to arrive.
        }

        @Invariant
        static boolean neverGoesBack(Counter it, Map<String, Integer> highest) {
            return highest.merge(it.name(), it.value, Math::max) == it.value;
        }
    }

    /// After a restart, it asks for the same data for ever.
    static class Asker extends NodeEntity {
        private final boolean isRestarted = disk().get("started", false);
        private int beats;

        Asker() {
            disk().put("started", true);
            disk().sync();
            every(
                    ofMillis(500),
                    () -> {
                        others(Asker.class).forEach(Asker::heartbeat);
                        if (isRestarted) {
                            others(Asker.class).forEach(Asker::resend);
                        }
                    });
        }

        public void heartbeat() {
            beats++;
        }

        public void resend() {
            // The defect: it never answers.
        }

        @Invariant
        static boolean counts(Asker it) {
            return it.beats >= 0;
        }
    }

    private record Output(int exitCode, String text) {}

    /// The pause begins at the instant of a timer.
    private static Sketch quorumLoss() {
        return scenario(Counter.class, 3)
                .quiet("5s")
                .fault("{ during: 1s..5s, pause: { nodes: [e1, e2] } }")
                .with("expect.never", "[quorum-loss]");
    }

    private static Sketch twoFailures() {
        return quorumLoss().fault("{ during: 7s..8s, crash: { nodes: [e3] } }");
    }

    private static Sketch loop() {
        return scenario(Asker.class, 3)
                .quiet("40s")
                .fault("{ during: 3s..4s, crash: { nodes: [e3] } }");
    }

    private Output faultline(String command, Sketch sketch, String... options) throws IOException {
        var file = Files.writeString(directory.resolve("scenario.yaml"), sketch.toYaml());
        var arguments = new ArrayList<>(List.of(command, file.toString()));
        arguments.addAll(List.of(options));
        var text = new StringWriter();
        var output = new PrintWriter(text);
        int exitCode = Main.run(output, output, arguments.toArray(String[]::new));
        return new Output(exitCode, text.toString());
    }

    private String out(String name) {
        return "--out=" + directory.resolve(name);
    }

    private String read(String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }

    @Test
    void aSearchListsEachViolatedCheckWithSafetyFirstAndCountsASeedOnce() throws IOException {
        var search = faultline("search", twoFailures(), "--seeds=1..2", "--shrink", out("a"));

        assertThat(search.exitCode()).isEqualTo(1);
        assertThat(search.text())
                .containsSubsequence(
                        "seed 1 violates 'neverGoesBack'",
                        "0 clean, 2 failed",
                        "2 × violated (safety): neverGoesBack",
                        "seeds:     1..2",
                        "2 × violated (liveness): " + QUORUM_LOSS,
                        "no majority",
                        "seeds:     1..2");
        assertThat(read("a/runs.ndjson")).contains("\"violations\":[");
        assertThat(read("a/shrunk/seed-1/shrunk.yaml")).contains("neverGoesBack");
        assertThat(read("a/shrunk/seed-1-2/shrunk.yaml")).contains(QUORUM_LOSS);
    }

    @Test
    void shrinkKeepsTheViolationOfSafetyUnlessAnotherCheckIsNamed() throws IOException {
        faultline("shrink", twoFailures(), out("a"));
        faultline("shrink", twoFailures(), "--check", QUORUM_LOSS, out("b"));

        assertThat(read("a/shrunk.yaml"))
                .contains("neverGoesBack", "crash")
                .doesNotContain("pause");
        assertThat(read("b/shrunk.yaml")).contains(QUORUM_LOSS).doesNotContain("neverGoesBack");
    }

    @Test
    void explainTakesTheViolationOfSafetyUnlessAnotherCheckIsNamed() throws IOException {
        assertThat(faultline("explain", twoFailures(), out("a")).text())
                .containsSubsequence("seed 1: neverGoesBack", "other failed check", QUORUM_LOSS);
        assertThat(faultline("explain", twoFailures(), "--check", QUORUM_LOSS, out("b")).text())
                .contains("seed 1: " + QUORUM_LOSS);
    }

    @Test
    void aCheckThatIsNotViolatedIsRefusedWithThoseThatAre() throws IOException {
        var shrink = faultline("shrink", twoFailures(), "--check", "other", out("a"));

        assertThat(shrink.exitCode()).isEqualTo(64);
        assertThat(shrink.text()).contains("'neverGoesBack', 'never quorum-loss'");
    }

    @Test
    void aSignatureDoesNotDependOnWhatTheTraceOmits() {
        for (var sketch : List.of(quorumLoss(), twoFailures())) {
            var scenario =
                    new ScenarioParser(Judge.VOCABULARY)
                            .parse(new Source("", sketch.toYaml()), Map.of());
            var options = new Run.Options("", "");
            var full = Signature.all(Run.of(scenario, options)).sequencedKeySet();
            var brief = Run.briefly(scenario, options);

            assertThat(full.getLast()).hasToString("violated (liveness): " + QUORUM_LOSS);
            assertThat(Signature.all(Run.of(scenario, options.withoutTraffic())).keySet())
                    .containsExactlyElementsOf(full);
            assertThat(Signature.of(brief.verdict(), brief.run().output().trace()))
                    .isEqualTo(full.getFirst());
        }
    }

    @Test
    void aSearchGroupsHintsInTheSameWayWithAnyJobsAndAfterResuming() throws IOException {
        // The seeds after the first twenty are brief.
        var search = faultline("search", loop(), "--seeds=1..24", "--jobs=1", out("a"));
        faultline("search", loop(), "--seeds=1..22", "--jobs=2", out("b"));
        faultline(
                "search",
                loop(),
                "--seeds=1..24",
                "--jobs=2",
                "--resume=" + directory.resolve("b"));

        assertThat(search.exitCode()).isZero();
        assertThat(search.text())
                .containsSubsequence(
                        "CLEAN  entities (safety only, 1 hint)",
                        "24 clean",
                        "24 × hint: " + HINT,
                        "seed 1: ",
                        CHECK);
        assertThat(read("a/summary.html")).contains(HINT, CHECK);
        for (var file : List.of("a/runs.ndjson", "a/summary.json")) {
            assertThat(read(file)).contains("\"hints\"", "\"safetyOnly\"");
        }
        assertThat(read("a/summary.json")).contains(HINT, CHECK).isEqualTo(read("b/summary.json"));
    }

    @Test
    void aStrictSearchFailsOnHints() throws IOException {
        var search = faultline("search", loop(), "--seeds=1", "--strict", out("a"));

        assertThat(search.exitCode()).isEqualTo(3);
        assertThat(search.text()).contains("1 × violated (liveness): never " + HINT);
    }

    @Test
    void theReportsOfARunShowItsHints() throws IOException {
        faultline("run", loop(), out("a"));

        assertThat(read("a/report.html"))
                .contains("entities (safety only, 1 hint)</h1>", HINT, CHECK);
        assertThat(read("a/junit.xml")).containsSubsequence("<system-out>", HINT, CHECK);
    }

    @Test
    void explainShowsTheLoopBehindAHintWithoutTheHeartbeats() throws IOException {
        assertThat(faultline("explain", loop(), out("a")).text())
                .containsSubsequence(HINT, CHECK, "The cycle that repeats", "e3 to e1: resend()")
                .doesNotContain("heartbeat");
    }
}
