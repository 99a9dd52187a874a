package io.faultline.scenario.judge;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import io.faultline.report.verdict.Answer;
import io.faultline.scenario.InlineRuns;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/// How the progress check judges writes that a service refuses after a fault.
class RefusedWritesTest {

    /// A store in which PUT writes and POST appends. With the argument `true`, it refuses every
    /// second change after a pause.
    static final class Server {
        private static final long PAUSE_MILLIS = 2500;

        private final Map<String, String> values = new HashMap<>();
        private long lastRequest = System.currentTimeMillis();
        private boolean wasPaused;
        private int changes;

        void main(String[] arguments) throws IOException {
            var server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.createContext("/", it -> respond(it, Boolean.parseBoolean(arguments[0])));
            server.start();
        }

        private void respond(HttpExchange exchange, boolean refuses) throws IOException {
            long now = System.currentTimeMillis();
            wasPaused |= now - lastRequest > PAUSE_MILLIS;
            lastRequest = now;
            var method = exchange.getRequestMethod();
            var key = exchange.getRequestURI().getPath();
            try (exchange) {
                if (method.equals("GET")) {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody()
                            .write(values.getOrDefault(key, "").getBytes(StandardCharsets.UTF_8));
                } else if (refuses && wasPaused && ++changes % 2 == 0) {
                    exchange.sendResponseHeaders(409, -1);
                } else {
                    values.merge(
                            key,
                            exchange.getRequestURI().getQuery(),
                            (old, id) -> method.equals("PUT") ? id : old + "\n" + id);
                    exchange.sendResponseHeaders(200, -1);
                }
            }
        }
    }

    /// A pause at 0 s leaves too short a baseline to tell refused appends from ordinary conflicts.
    /// That they then pass is a documented limit.
    @ParameterizedTest
    @Tag("extended")
    @CsvSource({
        "write, put, 0s, true, INCONCLUSIVE",
        "write, put, 0s, false, HELD",
        "append, post, 0s, true, HELD",
        "append, post, 8s, true, INCONCLUSIVE",
        "append, post, 8s, false, HELD"
    })
    void onlyAnOperationThatCanConflictNeedsABaseline(
            String operation, String method, String pauseTime, boolean refuses, Answer answer) {
        var result =
                InlineRuns.run(
                        """
                        programs: { web: { main: %s, arguments: [%s] } }
                        clients:
                          users: { http: { hosts: web }, %s: { %s: "/$key?$id" }, read: { get: /$key } }
                        phases: { chaos: 25s, quiet: 2s, verify: 2s }
                        faults: [{ at: %s, for: 3s, pause: { nodes: [web] } }]
                        """,
                        Server.class.getName().replace("$", "$$"),
                        refuses,
                        operation,
                        method,
                        pauseTime);

        assertThat(InlineRuns.judgement(result, "clients make progress").answer())
                .isEqualTo(answer);
    }
}
