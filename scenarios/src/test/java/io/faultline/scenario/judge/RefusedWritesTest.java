package io.faultline.scenario.judge;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.InlineRuns;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/// How the progress check judges writes that a service refuses after a fault.
class RefusedWritesTest {

    /// When the store refuses a change.
    enum Refuses {
        NEVER,
        /// Every second one after a pause.
        AFTER_PAUSE,
        /// The third one, and every second one after a pause.
        ONCE_AND_AFTER_PAUSE,
        /// Every fourth one.
        REGULARLY,
        /// One that arrives during another.
        CONFLICTS
    }

    /// A store in which PUT writes and POST appends.
    static final class Server {
        private static final long PAUSE_MILLIS = 2500;
        private static final long CHANGE_MILLIS = 60;

        private final Map<String, String> values = new ConcurrentHashMap<>();
        private final Semaphore changing = new Semaphore(1);
        private Refuses refuses;
        private long lastRequest = System.currentTimeMillis();
        private boolean wasPaused;
        private int changes;

        void main(String[] arguments) throws IOException {
            refuses = Refuses.valueOf(arguments[0]);
            var server = HttpServer.create(new InetSocketAddress(8080), 0);
            if (refuses == Refuses.CONFLICTS) {
                server.setExecutor(Executors.newCachedThreadPool());
            }
            server.createContext("/", this::respond);
            server.start();
        }

        private void respond(HttpExchange exchange) throws IOException {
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
                } else if (refusesChange()) {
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

        private boolean refusesChange() {
            changes++;
            return switch (refuses) {
                case NEVER -> false;
                case AFTER_PAUSE -> wasPaused && changes % 2 == 0;
                case ONCE_AND_AFTER_PAUSE -> changes == 3 || wasPaused && changes % 2 == 0;
                case REGULARLY -> changes % 4 == 0;
                case CONFLICTS -> meetsConflict();
            };
        }

        private boolean meetsConflict() {
            if (!changing.tryAcquire()) {
                return true;
            }
            LockSupport.parkNanos(Duration.ofMillis(CHANGE_MILLIS).toNanos());
            changing.release();
            return false;
        }
    }

    /// A pause at 0 s leaves no baseline, so only the calls that ran alone can show that refusals
    /// are conflicts.
    @ParameterizedTest
    @Tag("extended")
    @CsvSource({
        "write, put, 0s, AFTER_PAUSE, INCONCLUSIVE, a refusal may be correct",
        "write, put, 0s, NEVER, HELD, ''",
        "append, post, 0s, AFTER_PAUSE, INCONCLUSIVE, start the faults later",
        "append, post, 0s, CONFLICTS, HELD, ''",
        "append, post, 8s, AFTER_PAUSE, INCONCLUSIVE, a refusal may be correct",
        "append, post, 8s, NEVER, HELD, ''",
        "append, post, 8s, ONCE_AND_AFTER_PAUSE, INCONCLUSIVE, against 1 of",
        "append, post, 8s, REGULARLY, HELD, ''"
    })
    void refusalsPassOnlyIfTheBaselineOrConflictsExplainThem(
            String operation,
            String method,
            String pauseTime,
            Refuses refuses,
            Answer answer,
            String finding) {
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

        var progress = InlineRuns.judgement(result, "clients make progress");
        assertThat(progress.answer()).as(progress.finding()).isEqualTo(answer);
        assertThat(progress.finding()).contains(finding);
        long refused =
                result.clientHistory().calls().stream()
                        .filter(it -> it.status() == ClientCall.Status.REFUSED)
                        .count();
        assertThat(refused > 10).as("%s refusals", refused).isEqualTo(refuses != Refuses.NEVER);
    }
}
