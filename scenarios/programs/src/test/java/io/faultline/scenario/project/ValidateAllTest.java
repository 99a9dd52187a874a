package io.faultline.scenario.project;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Runs `.ci/validate-all` in a small repository whose steps only record their calls.
@EnabledOnOs(OS.LINUX)
class ValidateAllTest {

    private static final String GIT_COMMIT_COMMAND =
            "git -c user.name=test -c user.email=test@example.org -c commit.gpgsign=false commit -q"
                    + " --allow-empty -m test";

    @TempDir private Path repository;

    private record Outcome(int code, String output) {}

    @BeforeEach
    void createRepository() throws Exception {
        var ci = Files.createDirectories(repository.resolve(".ci"));
        Files.createDirectories(repository.resolve("target"));
        Files.copy(Path.of("../.ci/validate-all"), ci.resolve("validate-all"));
        Files.writeString(ci.resolve("parts"), "soak\nswarm\n");
        Files.writeString(ci.resolve("profiles"), "javadoc package\n");
        Files.writeString(
                ci.resolve("inputs"),
                """
                @code  code/main/java :!*.md
                soak   @code
                swarm  @code
                swarm  faults
                """);
        Files.writeString(repository.resolve(".gitignore"), "target\n");
        for (var script : List.of(".ci/run", ".ci/validate", "mvnw")) {
            Files.writeString(
                    repository.resolve(script),
                    "#!/bin/sh\necho $0 $* >>target/calls\n[ ! -e \"target/fail-$1\" ]\n");
        }
        assertThat(
                        runShell(
                                        "chmod +x mvnw .ci/* && git init -q && git add . && "
                                                + GIT_COMMIT_COMMAND)
                                .code())
                .isZero();
    }

    private Outcome runShell(String command) throws Exception {
        var builder = new ProcessBuilder("sh", "-c", command).directory(repository.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        builder.environment().put("XDG_CACHE_HOME", repository.resolve("target/cache").toString());
        var process = builder.redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), output);
    }

    private List<String> recordedCalls() throws Exception {
        return Files.readAllLines(repository.resolve("target/calls"));
    }

    @Test
    void aFailedStepDoesNotStopTheOthersAndIsTheOnlyOneThatIsRepeated() throws Exception {
        var first = runShell("touch target/fail-soak; .ci/validate-all");
        assertThat(first.code()).isEqualTo(1);
        assertThat(first.output())
                .containsPattern("`soak` \\| \\w{12} \\| failed \\| \\d+\\.\\d")
                .containsPattern("`javadoc` \\| \\w{12} \\| passed");
        assertThat(runShell("rm target/fail-soak; .ci/validate-all").code()).isZero();
        assertThat(recordedCalls())
                .containsExactly(
                        ".ci/run",
                        ".ci/validate soak --keep-going",
                        ".ci/validate swarm --keep-going",
                        "./mvnw -B -Pjavadoc package",
                        ".ci/validate soak --keep-going");
    }

    @ParameterizedTest
    @Tag("extended")
    @CsvSource({
        "code/main/java/Kernel.java, soak swarm",
        "faults/Crash.java, swarm",
        "tests/SoakTest.java, soak",
        "code/main/java/README.md, ''"
    })
    void aChangeRepeatsThePartsThatDependOnItAndTheStepsWithoutDeclaredInputs(
            String file, String parts) throws Exception {
        assertThat(runShell(".ci/validate-all; rm target/calls").code()).isZero();
        Files.createDirectories(repository.resolve(file).getParent());
        Files.writeString(
                repository.resolve(file), file.endsWith("Test.java") ? "@Tag(\"soak\")" : "");
        var table = runShell("git add . && " + GIT_COMMIT_COMMAND + "; .ci/validate-all --table");
        assertThat(table.code()).isEqualTo(1);

        assertThat(runShell(".ci/validate-all").code()).isZero();
        assertThat(recordedCalls())
                .contains(".ci/run", "./mvnw -B -Pjavadoc package")
                .filteredOn(call -> call.startsWith(".ci/validate"))
                .map(call -> call.split(" ")[1])
                .isEqualTo(parts.isEmpty() ? List.of() : List.of(parts.split(" ")));
    }

    @Test
    @Tag("extended")
    void aReleaseCandidateRepeatsEveryStepThatRanOnAnotherCommit() throws Exception {
        assertThat(runShell(".ci/validate-all; rm target/calls; " + GIT_COMMIT_COMMAND).code())
                .isZero();
        assertThat(runShell(".ci/validate-all --table").code()).isZero();
        assertThat(runShell(".ci/validate-all --release --table").code()).isEqualTo(1);

        assertThat(runShell(".ci/validate-all --release swarm").code()).isZero();
        assertThat(runShell(".ci/validate-all --release").code()).isZero();
        assertThat(recordedCalls())
                .containsExactly(
                        ".ci/validate swarm --keep-going",
                        ".ci/run",
                        ".ci/validate soak --keep-going",
                        "./mvnw -B -Pjavadoc package");
    }

    @Test
    void withoutEarlierResultsAChangeRunsOnlyTheStepsWhoseSubjectDiffersFromItsBase()
            throws Exception {
        var commit = " && git add . && " + GIT_COMMIT_COMMAND;
        assertThat(runShell("mkdir faults && touch faults/Crash.java" + commit).code()).isZero();
        assertThat(runShell("rm faults/Crash.java" + commit).code()).isZero();

        assertThat(runShell(".ci/validate-all --since HEAD~").code()).isZero();
        assertThat(recordedCalls())
                .containsExactly(
                        ".ci/run",
                        ".ci/validate swarm --keep-going",
                        "./mvnw -B -Pjavadoc package");
    }

    /// Uses the declarations of this repository.
    @ParameterizedTest
    @CsvSource({
        "docs/README.md, ''",
        "scenarios/src/main/java/io/faultline/scenario/definition/SystemUnderTest.java, programs",
        "scenarios/src/main/java/io/faultline/scenario/compare/SignFlipTest.java, precision",
        "scenarios/programs/src/main/java/io/faultline/scenario/init/ProjectTest.java, servers",
        "simulation-kernel/src/main/java/io/faultline/kernel/junit/SimulationTest.java, precision",
        "fault-model/supervisor/src/main/java/io/faultline/supervisor/ptrace/SelfTest.java, servers"
                + " conformance arm64",
        "fault-model/src/main/java/io/faultline/model/entity/NodeEntity.java, ''"
    })
    @Tag("extended")
    void aChangeEndsWithThreeStepsAndThoseOfItsSubjectEvenIfAMainClassIsNamedLikeATest(
            String file, String parts) throws Exception {
        for (var name : List.of("inputs", "parts", "profiles")) {
            Files.writeString(
                    repository.resolve(".ci/" + name), Files.readString(Path.of("../.ci", name)));
        }
        assertThat(runShell("git add . && " + GIT_COMMIT_COMMAND).code()).isZero();
        Files.createDirectories(repository.resolve(file).getParent());
        Files.writeString(repository.resolve(file), "");

        var table =
                runShell(
                        "git add . && "
                                + GIT_COMMIT_COMMAND
                                + "; .ci/validate-all --since HEAD~ --table");
        assertThat(table.output().lines().skip(2).map(row -> row.split("`")[1]))
                .containsExactlyInAnyOrder(("default extended verdicts " + parts).split(" "));
    }

    /// Main classes have such names too, as `SystemUnderTest` does.
    @Test
    void noDeclarationOfThisRepositoryExcludesJavaFilesByName() throws Exception {
        assertThat(Files.readString(Path.of("../.ci/inputs")).split("\\s+"))
                .noneMatch(word -> word.startsWith(":!*") && word.endsWith(".java"));
    }

    /// A misspelt or moved path would silently stop a step from being repeated.
    @Test
    void everyDeclaredInputOfThisRepositoryExists() throws Exception {
        var lines =
                Files.readAllLines(Path.of("../.ci/inputs")).stream()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .map(line -> List.of(line.split(" +")))
                        .toList();
        var names = lines.stream().map(List::getFirst).toList();
        assertThat(lines.stream().flatMap(line -> line.stream().skip(1)))
                .filteredOn(word -> !word.contains("*"))
                .allMatch(word ->
                        word.startsWith("@")
                                ? names.contains(word)
                                : Files.exists(Path.of("..", word.replace(":!", ""))));
    }

    @Test
    void uncommittedChangesAndUnknownStepsAreRefused() throws Exception {
        assertThat(runShell(".ci/validate-all sock").code()).isEqualTo(64);
        assertThat(runShell(".ci/validate-all --since nowhere").code()).isEqualTo(64);
        assertThat(runShell("touch new-file; .ci/validate-all").code()).isEqualTo(65);
        assertThat(repository.resolve("target/calls")).doesNotExist();
    }
}
