package io.faultline.scenario.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.MigratingPrograms;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A service that is killed during its first start must become ready by itself.
class FirstStartTest {
    private static final String KILL =
            """
            faults:
              - after: { call-answered: { call: PUT /accounts }, includeWarmup: true }
                for: 1s
                kill: { nodes: [app] }
            """;

    @TempDir private Path folder;

    private String scenario(String arguments, String faults) throws IOException {
        var text =
                """
                apiVersion: faultline/v2
                name: migration
                programs:
                  app: { main: %1$s, arguments: [%2$s] }
                  store: { main: %1$s, arguments: [store] }
                clients:
                  readyWithin: 10s
                  reader: { http: { hosts: app }, rate: 5/s, read: { get: /invoices } }
                phases: { chaos: 5s, quiet: 2s, verify: 1s }
                expect: { progress: 3s }
                %3$s
                """
                        .formatted(MigratingPrograms.class.getName(), arguments, faults);
        return Files.writeString(folder.resolve("migration.yaml"), text).toString();
    }

    private Cli run(String file) {
        return Cli.run("run", file, "--out=" + folder.resolve("run"));
    }

    private Cli search(String arguments) throws IOException {
        return Cli.run(
                "search",
                scenario(arguments, "swarm: { kinds: [kill], nodes: app }"),
                "--guided",
                "--seeds=1..3",
                "--jobs=1",
                "--recheck=0%",
                "--out=" + folder.resolve("search"));
    }

    @Test
    void aMigrationThatStaysHalfDoneIsAViolation() throws IOException {
        var run = run(scenario("if-empty", KILL));
        assertThat(run.code()).as(run.out()).isEqualTo(3);
        assertThat(run.out()).contains("did not become ready after the kill of app");
    }

    @Test
    void aMigrationThatIsRepeatedHolds() throws IOException {
        var run = run(scenario("always", KILL));
        assertThat(run.code()).as(run.out()).isZero();
    }

    @Test
    @Tag("extended")
    void aServiceThatNeverWorksIsNotBlamedOnTheKill() throws IOException {
        var run = run(scenario("never", KILL.replace("PUT /accounts", "GET /invoices")));
        assertThat(run.code()).as(run.out()).isEqualTo(2);
        assertThat(run.out()).contains("never became ready");
    }

    @Test
    @Tag("extended")
    void theSecondStartGetsAsMuchTimeAsTheFirst() throws IOException {
        var run = run(scenario("always, 7", KILL));
        assertThat(run.code()).as(run.out()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"always, 0", "if-empty, 3"})
    @Tag("extended")
    void aTestMayFailUntilTheSecondStartIsOver(String mode, int code) throws IOException {
        var run =
                Cli.run(
                        "run",
                        scenario(mode + ", 25", KILL),
                        "--set=clients={ readyWithin: 40s, suite: { main: %s, arguments: [test] } }"
                                .formatted(MigratingPrograms.class.getName()),
                        "--out=" + folder.resolve("run"));
        assertThat(run.code()).as(run.out() + run.err()).isEqualTo(code);
    }

    @Test
    void aFaultThatIncludesTheWarmupMustEnd() throws IOException {
        var run = run(scenario("always", KILL.replace("for: 1s", "")));
        assertThat(run.err()).contains("a fault with 'includeWarmup' must have 'for'");
    }

    @Test
    @Tag("extended")
    void aSearchFindsTheKillAndItsScenarioReplaysAndShrinks() throws IOException {
        var search = search("if-empty");
        assertThat(search.code()).as(search.out()).isEqualTo(3);
        assertThat(search.out()).containsPattern("seed 3 .* PUT /accounts \\(first start\\)");

        var file = folder.resolve("search/failures/seed-3/scenario.yaml");
        assertThat(file).content().containsOnlyOnce("kill:");
        assertThat(run(file.toString()).code()).isEqualTo(3);
        var shrink =
                Cli.run("shrink", file.toString(), "--jobs=1", "--out=" + folder.resolve("shrunk"));
        assertThat(shrink.out()).contains("includeWarmup: true");
    }

    @Test
    @Tag("extended")
    void initialDataThatNoClientMissesDoesNotHold() throws IOException {
        var search = search("seeded");
        assertThat(search.code()).as(search.out()).isZero();
        assertThat(search.out())
                .contains(
                        "1 held, 1 stalled",
                        "app sent 'PUT /prices/*' 1 time, but 3 without faults");
    }

    @Test
    @Tag("extended")
    void oneRunOfASearchTriesEveryWriteOfARepeatableMigration() throws IOException {
        var search = search("always");
        assertThat(search.code()).as(search.out()).isZero();
        assertThat(search.out()).contains("faults at its writes: ", " held");
    }
}
