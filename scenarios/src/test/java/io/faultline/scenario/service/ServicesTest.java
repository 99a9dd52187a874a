package io.faultline.scenario.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.Golden;
import io.faultline.scenario.Run;
import io.faultline.scenario.ServerScenarios;
import io.faultline.scenario.Sketch;
import io.faultline.scenario.Source;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/// The backing services, as the programs of a scenario see them.
@Tag("slow")
@Tag("systems")
class ServicesTest {

    private static final Path DIRECTORY = Path.of("src/test/resources/services");
    private static final Path SUBSTITUTES_PAGE = Path.of("../docs/reference/substitutes.md");

    /// The beginning of the part of the page that is written by hand.
    private static final String UNGENERATED_SECTION_START = "\n## Disk faults\n";

    private static Sketch scenario(String file) {
        return Sketch.of(Source.of(DIRECTORY.resolve(file)));
    }

    private static List<String> printedLines(Run run) {
        return ServerScenarios.printedLines(run, "client");
    }

    @Test
    void theSubstitutesAnswerLikeTheRealServersExceptWhereADifferenceIsMarked() {
        var recorded = Golden.read(DIRECTORY.resolve("real-answers.txt")).lines().toList();
        var real = recorded.stream().filter(line -> !line.startsWith("#")).toList();
        var own = printedLines(ServerScenarios.withSubstitute("comparison.yaml", "always").run());
        assertThat(own.stream().map(line -> line.split("\t")[0]))
                .containsExactlyElementsOf(real.stream().map(line -> line.split("\t")[0]).toList());
        assertThat(
                        IntStream.range(0, own.size())
                                .filter(i ->
                                        own.get(i).equals(real.get(i))
                                                == (own.get(i).charAt(1) == '!'))
                                .mapToObj(own::get))
                .as("answers that differ without a mark, or agree despite one")
                .isEmpty();
        var before = Golden.read(SUBSTITUTES_PAGE);
        var page =
                renderComparison(recorded.getFirst().substring(2), real, own)
                        + before.substring(before.indexOf(UNGENERATED_SECTION_START));
        if (Golden.isWriting()) {
            Golden.write(SUBSTITUTES_PAGE, page);
        }
        assertThat(page)
                .as("%s; rewrite with -Dgolden=write", SUBSTITUTES_PAGE)
                .isEqualTo(Golden.read(SUBSTITUTES_PAGE));
    }

    private static String renderComparison(String servers, List<String> real, List<String> own) {
        var rows = new StringBuilder();
        int same = 0;
        int requests = 0;
        for (int i = 0; i < real.size(); i++) {
            var parts = real.get(i).split("\t");
            var request = parts[0].substring(parts[0].indexOf(' ') + 1);
            boolean isSame = real.get(i).equals(own.get(i));

            if (!request.equals("...")) {
                requests++;
                same += isSame ? 1 : 0;
            }
            rows.append(
                    "| %s | %s | %s | %s |\n"
                            .formatted(
                                    parts[0].charAt(0),
                                    request.equals("...") ? "resumes" : markdownCode(request),
                                    markdownCode(parts[1]),
                                    isSame
                                            ? "same"
                                            : "**"
                                                    + markdownCode(own.get(i).split("\t")[1])
                                                    + "**"));
        }
        return """
        # Substitutes and real servers

        %s answered these %s requests; the [substitutes](../guide/native-servers.md#substitutes) gave the same answer to %s.
        A and B are pgjdbc sessions; R, S and T are Redis connections. Errors are compared by their code.
        `scenarios/src/test/resources/services/record.sh` records the real answers, and `ServicesTest` generates this table.
        [Disk faults](#disk-faults) and [RocksDB](#rocksdb) follow below it.

        | Session | Request | Real server | Substitute |
        |---|---|---|---|
        """
                        .formatted(servers, requests, same)
                + rows;
    }

    private static String markdownCode(String text) {
        return "`" + text.replace("|", "\\|") + "`";
    }

    @Test
    void theRealServersGiveEveryRecordedAnswer() {
        var recorded =
                Golden.read(DIRECTORY.resolve("real-answers.txt"))
                        .lines()
                        .filter(line -> !line.startsWith("#"));

        assertThat(
                        printedLines(
                                ServerScenarios.withSubstitute("comparison.yaml", "never")
                                        .run()
                                        .mustHold()))
                .containsExactlyElementsOf(recorded.toList());
    }

    private static Sketch keysScenario(String... commands) {
        return ServerScenarios.withSubstitute("keys.yaml", "always")
                .with("programs.client.arguments", "['" + String.join("', '", commands) + "']");
    }

    @Test
    void theRedisSubstituteAcknowledgesNoWriteWhileItSavesItsLastSnapshot() {
        var run =
                keysScenario("SET a 1", "4", "SET b 1", "12", "EXISTS a")
                        .fault("{ at: 4s, for: 6s, slow-disk: { nodes: [cache], factor: 1000 } }")
                        .fault("{ at: 4500ms, for: 8s, graceful-stop: { nodes: [cache] } }")
                        .run();
        assertThat(printedLines(run))
                .containsExactly("SET a 1 -> +OK", "SET b 1 -> null", "EXISTS a -> :1");
    }

    @Test
    void anUnsupportedCommandMakesTheRunInconclusiveInsteadOfViolated() {
        var forbidden = "{ by: client, printed: { line: /-ERR/ }, count: 0 }";
        var unsupported = keysScenario("GEOADD places 1 2 x").observed(forbidden).run();
        assertThat(unsupported.result().verdict().exitCodeAllowingVacuous())
                .isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(unsupported.summary())
                .contains("GEOADD places 1 2 x", "limitation of Faultline");
        var wrong = keysScenario("SET a x", "INCR a").observed(forbidden).run();
        assertThat(wrong.result().verdict().answer()).isEqualTo(Answer.VIOLATED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka.yaml", "zookeeper.yaml"})
    void aRealServiceKeepsItsDataWhenAllReplicasRestart(String file) {
        scenario(file).run().mustHold();
    }

    /// With a slow disk, the early faults come while the storage is being formatted.
    @ParameterizedTest
    @CsvSource({
        "1, crash, 1ms",
        "1, crash, 150ms",
        "1, crash, 250ms",
        "1, crash, 350ms",
        "1, kill, 150ms",
        "1, crash, 3s",
        "1, wipe, 3s",
        "3, crash, 250ms",
        "3, wipe, 3s"
    })
    void kafkaHasTheFeaturesOfANewClusterAfterAFault(int replicas, String fault, String at) {
        scenario("kafka-features/features.yaml")
                .with("programs.kafka.replicas", Integer.toString(replicas))
                .fault("{ at: %s, for: 1s, %s: { nodes: [kafka] } }".formatted(at, fault))
                .run()
                .mustHold();
    }

    @Test
    void kafkaFormatsTheDirectoriesThatItsSettingsNameAndIsReproducible() {
        var scenario =
                scenario("kafka-features/features.yaml")
                        .with("programs.kafka.properties", "{ log.dirs: '/a/logs,/b/logs' }");
        assertThat(scenario.run().mustHold().remains().eventHash())
                .isEqualTo(scenario.run().remains().eventHash());
    }
}
