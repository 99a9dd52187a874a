package io.faultline.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.verdict.Answer;
import io.faultline.scenario.InlineRuns;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A restart in a later episode cannot hide damage that is only in memory.
class EpisodeAuditTest {

    @ParameterizedTest
    @CsvSource({"skip, at-least-once, VIOLATED, 1", "work, exactly-once, HELD, 2"})
    void aRestartWaitsUntilAllWritesAreListed(
            String cache, String check, Answer answer, int episodes) {
        assertOutcome(cache, check, answer, episodes);
    }

    @ParameterizedTest
    @CsvSource({"skip, VIOLATED, 1", "work, HELD, 2"})
    void aRestartWaitsUntilTheCopiesAgree(String cache, Answer answer, int episodes) {
        assertOutcome(cache, "convergence", answer, episodes);
    }

    @ParameterizedTest
    @Tag("extended")
    @CsvSource({"exactly-once, VIOLATED, 1", "at-least-once, HELD, 2"})
    void aDuplicateDelaysARestartOnlyIfACheckForbidsIt(String check, Answer answer, int episodes) {
        assertOutcome("repeat", check, answer, episodes);
    }

    @ParameterizedTest
    @Tag("slow")
    @Tag("servers")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    redis   | redis: { hosts: db }                   | command: [SADD, ids, $id]           | command: [SMEMBERS, ids]
                    kafka   | kafka: { hosts: db }                   | topic: ids                          | topic: ids
                    mongodb | mongodb: { hosts: db, database: shop } | collection: ids, json: { ref: $id } | collection: ids, ids: $.ref
                    """)
    void aServerPassesTheAuditOnlyIfItKeepsItsData(
            String service, String connection, String write, String list) {
        var scenario =
                """
                programs:
                  db: { service: %s }
                clients:
                  client: { %s, write: { %s }, list: { %s } }
                phases: { chaos: 12s, quiet: 3s, verify: 3s }
                faults:
                  - { episode: 1, at: 1s, for: 300ms, %s: { nodes: [db] } }
                  - { episode: 2, at: 1s, for: 300ms, pause: { nodes: [db] } }
                expect: { always: [%s] }
                """;
        var intact =
                InlineRuns.run(scenario, service, connection, write, list, "pause", "exactly-once");
        var wiped =
                InlineRuns.run(scenario, service, connection, write, list, "wipe", "exactly-once");
        var mayLose =
                InlineRuns.run(scenario, service, connection, write, list, "wipe", "at-most-once");

        assertThat(intact.timeline().injections()).as("%s", intact.verdict()).hasSize(2);
        assertThat(intact.verdict().answer()).isEqualTo(Answer.HELD);
        assertThat(wiped.timeline().injections()).as("%s", wiped.verdict()).hasSize(1);
        assertThat(wiped.verdict().answer()).isEqualTo(Answer.VIOLATED);
        assertThat(mayLose.timeline().injections()).as("%s", mayLose.verdict()).hasSize(2);
    }

    @Test
    @Tag("slow")
    void chaosLastsUntilEveryEpisodeHasRun() {
        var result =
                InlineRuns.run(
                        """
                        programs:
                          store: { main: %s, arguments: [repeat] }
                        clients:
                          client:
                            http: { hosts: store, port: 80, timeout: 3s, retries: 0 }
                            write: { post: /, body: $id }
                            list: { get: / }
                        phases: { chaos: 2s, quiet: 2s, verify: 1s }
                        faults:
                          - { episode: 1, at: 1s, for: 500ms, pause: { nodes: [store] } }
                          - { episode: 2, at: 1s, for: 500ms, pause: { nodes: [store] } }
                          - { episode: 3, at: 1s, for: 500ms, pause: { nodes: [store] } }
                        expect: { always: [at-least-once] }
                        """,
                        CachingStore.class.getName());

        assertThat(result.timeline().injections()).as("%s", result.verdict()).hasSize(3);
        assertThat(result.verdict().answer()).isEqualTo(Answer.HELD);
    }

    private static void assertOutcome(String cache, String check, Answer answer, int episodes) {
        var result =
                InlineRuns.run(
                        """
                        programs:
                          store: { main: %s, arguments: [%s] }
                        clients:
                          client:
                            http: { hosts: store, port: 80, timeout: 3s, retries: 0 }
                            write: { post: /, body: $id }
                            list: { get: / }
                            %s
                        phases: { chaos: 6s, quiet: 2s, verify: 1s }
                        faults:
                          - { episode: 1, at: 1s, for: 1200ms, pause: { nodes: [store] } }
                          - { episode: 2, at: 1s, for: 100ms, kill: { nodes: [store] } }
                        expect: { always: [%s] }
                        """,
                        CachingStore.class.getName(),
                        cache,
                        "convergence".equals(check) ? "copy: { get: /file }" : "",
                        check);

        assertThat(result.timeline().injections()).as("%s", result.verdict()).hasSize(episodes);
        assertThat(result.verdict().answer()).isEqualTo(answer);
    }
}
