package io.faultline.scenario.judge;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;

import io.faultline.client.Entries;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;
import io.faultline.scenario.program.LoadProfile;
import io.faultline.scenario.program.LoadProfile.Step;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/// The progress check and `varyLoad`, with running programs.
@Tag("slow")
@Tag("programs")
class ClientProgressTest {

    private static final Duration CHAOS_DURATION = Duration.ofSeconds(30);
    private static final String DECLARED_CLIENT =
            "clients: { client: { http: { hosts: server, port: 80 }, write: { post: /, body: $id },"
                    + " list: { get: / } } }";
    private static final String LOOPING_CLIENT =
            "  client: { main: %s }".formatted(main(Writer.class));

    /// Stores ids. With the argument `stale-lock`, it rejects writes after a restart.
    public static final class Server {
        private Server() {}

        public static void main(String[] arguments) throws IOException {
            var file = Path.of("ids");
            boolean isLocked = Files.exists(file) && arguments[0].equals("stale-lock");
            Files.writeString(file, "", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            var server = HttpServer.create(new InetSocketAddress(80), 0);
            server.createContext(
                    "/",
                    exchange -> {
                        try (exchange) {
                            if (exchange.getRequestMethod().equals("GET")) {
                                exchange.sendResponseHeaders(200, 0);
                                var ids = "[" + String.join(",", Files.readAllLines(file)) + "]";
                                exchange.getResponseBody()
                                        .write(ids.getBytes(StandardCharsets.UTF_8));
                                return;
                            }
                            var id = exchange.getRequestBody().readAllBytes();
                            if (!isLocked) {
                                Files.writeString(
                                        file,
                                        '"' + new String(id, StandardCharsets.UTF_8) + "\"\n",
                                        StandardOpenOption.APPEND);
                            }
                            exchange.sendResponseHeaders(isLocked ? 500 : 200, -1);
                        }
                    });
            server.start();
        }
    }

    /// Writes ten times a second, and sets no timeout.
    public static final class Writer {
        private Writer() {}

        public static void main(String[] arguments) throws InterruptedException {
            Entries.write(
                    Duration.ofMillis(100),
                    entry -> {
                        try (var socket = new Socket("server", 80)) {
                            var request =
                                    "POST / HTTP/1.0\r\nContent-Length: %s\r\n\r\n%s"
                                            .formatted(entry.length(), entry);
                            socket.getOutputStream()
                                    .write(request.getBytes(StandardCharsets.UTF_8));
                            var response = socket.getInputStream().readAllBytes();
                            if (!new String(response, StandardCharsets.UTF_8).contains(" 200 ")) {
                                throw new IOException("not stored");
                            }
                        }
                    });
        }
    }

    private static String main(Class<?> type) {
        return type.getName().replace("$", "$$");
    }

    private static Run run(String flaw, String client, Map<String, String> sets) {
        var text =
                """
                apiVersion: faultline/v2
                name: progress
                phases: { warmup: 2s, chaos: 30s, quiet: 40s, verify: 2s }
                faults: [{ at: 28s, for: 2s, kill: { nodes: [server] } }]
                expect: { never: [uncaught-exception] }
                programs:
                  server: { main: %s, arguments: [%s] }
                %s
                """
                        .formatted(main(Server.class), flaw, client);
        return Run.of(
                new ScenarioParser(Judge.VOCABULARY).parse(new Source("p.yaml", text), sets),
                "",
                "");
    }

    @ParameterizedTest
    @CsvSource({"none, 0", "stale-lock, 3"})
    @Tag("quick")
    void theProgressCheckAppliesByDefault(String flaw, int exitCode) {
        var run = run(flaw, LOOPING_CLIENT, Map.of());
        assertThat(run.result().verdict().exitCode()).as(run::summary).isEqualTo(exitCode);
        assertThat(run.summary()).contains("clients make progress");
    }

    @ParameterizedTest
    @CsvSource({"none, 0", "stale-lock, 3"})
    void writesMustResumeAfterChaosWithAProgressDeadline(String flaw, int exitCode) {
        var run = run(flaw, DECLARED_CLIENT, Map.of("expect.progress", "10s"));
        assertThat(run.result().verdict().exitCode()).as(run::summary).isEqualTo(exitCode);
    }

    @Test
    void writesMustResumeAfterChaosEvenWithoutAProgressDeadline() {
        assertThat(run("none", DECLARED_CLIENT, Map.of()).mustHold().summary())
                .contains("clients make progress");
        var stuck = run("stale-lock", DECLARED_CLIENT, Map.of());
        assertThat(stuck.held()).as(stuck::summary).isFalse();
        assertThat(stuck.summary()).contains("client did not recover");
    }

    @Test
    void tcpBackoffAfterALongPartitionIsNoViolation() {
        var run =
                run(
                        "none",
                        LOOPING_CLIENT,
                        Map.of(
                                "phases",
                                "{ chaos: 80s, quiet: 70s }",
                                "faults",
                                "[{ at: 5s, for: 72s, isolation: { nodes: [server] } }]"));
        assertThat(run.mustHold().summary()).containsPattern("longest outage 12\\d\\.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("quick")
    @Tag("extended")
    void variedLoadMovesCallsFromIdlePeriodsToBursts(boolean isDeclared) {
        long seed =
                LongStream.range(1, 1000)
                        .filter(it -> idleSteps(it).size() == 1 && loadBursts(it).size() == 1)
                        .findFirst()
                        .orElseThrow();
        var sets = Map.of("programs.varyLoad", "true", "seed", Long.toString(seed), "faults", "[]");
        var run = run("none", isDeclared ? DECLARED_CLIENT : LOOPING_CLIENT, sets).mustHold();
        var idle = idleSteps(seed).getFirst();
        var burst = loadBursts(seed).getFirst();
        assertThat(callsBetween(run, idle.from() + 300, idle.to())).isZero();
        assertThat(callsBetween(run, burst.from(), burst.to() + 300))
                .isGreaterThan(3 * (burst.to() - burst.from()) / 100);
        assertThat(callsBetween(run, 0, CHAOS_DURATION.toMillis())).isBetween(240L, 360L);
        assertThat(callsBetween(run, 31_000, 41_000)).isEqualTo(isDeclared ? 0 : 100);
    }

    private static List<Step> idleSteps(long seed) {
        return LoadProfile.of(seed, CHAOS_DURATION).steps().stream()
                .filter(it -> it.rateFactor() == 0 && it.to() - it.from() > 10_000)
                .toList();
    }

    private static List<Step> loadBursts(long seed) {
        return LoadProfile.of(seed, CHAOS_DURATION).steps().stream()
                .filter(it -> it.rateFactor() > 8 && it.to() - it.from() > 1000)
                .toList();
    }

    /// The calls that begin between two times, in milliseconds from the start of chaos.
    private static long callsBetween(Run run, long from, long to) {
        var result = run.result();
        return result.clientHistory().calls().stream()
                .map(it -> result.trace().get(it.invocationIndex()).time())
                .filter(it -> !it.isBefore(result.phases().chaos().plus(Duration.ofMillis(from))))
                .filter(it -> it.isBefore(result.phases().chaos().plus(Duration.ofMillis(to))))
                .count();
    }
}
