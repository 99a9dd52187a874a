package io.faultline.scenario.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.InstalledPrograms;
import io.faultline.scenario.ServerScenarios;
import io.faultline.scenario.cli.Main;
import io.faultline.scenario.service.ServiceKind;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// `init` writes a working scenario for a small service on each framework.
@Tag("slow")
@Tag("frameworks")
class FrameworksTest {

    private static final String KILL = "faults=[{ at: 2s, for: 1s, kill: { nodes: [%s] } }]";

    @TempDir private Path directory;
    private Path scenario;

    private record Outcome(int exitCode, String output) {}

    private void copy(String framework) throws IOException {
        var source = Path.of("src/test/resources/projects", framework);
        try (var files = Files.walk(source)) {
            for (var file : files.toList()) {
                Files.copy(file, directory.resolve("app").resolve(source.relativize(file)));
            }
        }
        scenario = directory.resolve("app/faultline.yaml");
    }

    private static Outcome faultline(String... arguments) {
        var output = new StringWriter();
        var out = new PrintWriter(output, true);
        return new Outcome(Main.run(out, out, arguments), output.toString());
    }

    private String init() throws IOException {
        assertThat(faultline("init", "" + scenario).output())
                .contains("ready:")
                .doesNotContain("to do:");
        return Files.readString(scenario);
    }

    private Outcome run(String... settings) {
        var arguments =
                new ArrayList<>(
                        List.of("run", "" + scenario, "--out", "" + directory.resolve("out")));
        Stream.concat(Stream.of("swarm=null", "phases.chaos=8s"), Stream.of(settings))
                .forEach(it -> arguments.addAll(List.of("--set", it)));
        return faultline(arguments.toArray(String[]::new));
    }

    @Test
    void springBootGetsItsProfilesALoginAndPagesAndItsDuplicateIsExplained() throws IOException {
        copy("spring-boot");
        var pause = "faults=[{ at: 2s, for: 3s, pause: { nodes: [db] } }]";

        assertThat(init())
                .contains(
                        "-Pproduction",
                        "SPRING_PROFILES_ACTIVE: postgres",
                        "replicas: 2",
                        "/v1/login",
                        "pageParameter");
        assertThat(run(pause).exitCode()).isZero();
        var retried = run(pause, "clients.client.http.retries=2");
        assertThat(retried.exitCode()).isOne();
        assertThat(retried.output()).contains("not idempotent");
    }

    @Test
    void aDraftThatDoesNotStartIsWrittenWithTheExceptionAndTheLineToEdit() throws IOException {
        copy("spring-boot");
        Files.writeString(
                directory.resolve("app/src/main/resources/db/migration/V2__broken.sql"),
                "DROP TABLE absent");

        assertThat(faultline("init", "" + scenario).output())
                .contains("failed:", "faultline.yaml:5:", "\"absent\" does not exist")
                .doesNotContain("ready:");
        assertThat(scenario).exists();
    }

    @Test
    void quarkusIsPackagedAndLosesItsMemoryInAKill() throws IOException {
        copy("quarkus");

        assertThat(init()).contains("post: /stock");
        assertThat(run(KILL.formatted("app")).exitCode()).isOne();
    }

    @Test
    void micronautTakesItsSettingsFromComposeAndIsReadWithSql() throws IOException {
        copy("micronaut");

        assertThat(init())
                .contains("port: 8070", "init: schema.sql", "paymentId", "select id from payments");
        assertThat(run(KILL.formatted("postgres")).exitCode()).isZero();
    }

    @Test
    @Tag("quick")
    void dropwizardMigratesBeforeItServes() throws IOException {
        InstalledPrograms.assume("mvn");
        ServerScenarios.assumeServer(ServiceKind.POSTGRES);
        copy("dropwizard");

        assertThat(init()).contains("[db, migrate, guests.yml]", "replicas: 2");
        assertThat(run(KILL.formatted("app")).exitCode()).isZero();
    }
}
