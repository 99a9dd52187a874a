package io.faultline.scenario.cli;

import static io.faultline.report.PageOrder.inOrder;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.campaign.Fields;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// `faultline explain` for programs.
class ExplainProgramsTest {

    private static final String SCENARIO =
            """
            apiVersion: faultline/v2
            name: tickets
            programs: { office: { main: Office.java } }
            phases: { chaos: 5s }
            faults: [{ at: 1s, for: 1s, kill: { nodes: [office] } }]
            expect: { observed: [{ printed: { line: /sold/ }, count: 1 }] }
            """;

    @TempDir private Path directory;

    private String pathOf(String name) {
        return directory.resolve(name).toString();
    }

    @BeforeEach
    void writeProgram() throws IOException {
        Files.writeString(directory.resolve("tickets.yaml"), SCENARIO);
        Files.writeString(
                directory.resolve("Office.java"),
                """
                class Office {
                    static void main() throws Exception {
                        IO.println("sold seat-12");
                        Thread.sleep(9000);
                    }
                }
                """);
    }

    @Test
    void explainReadsTheStoredEvidenceWithoutARerun() throws IOException {
        var run = Cli.run("run", pathOf("tickets.yaml"), "--out", pathOf("run"));
        assertThat(run.out()).contains("office printed \"sold seat-12\" at 2.000s");

        var stored = Cli.run("explain", pathOf("run"), "--out", pathOf("why"));
        assertThat(stored.code()).isZero();
        assertThat(stored.out().lines().findFirst().orElseThrow()).endsWith(" (violated)");
        assertThat(stored.out())
                .containsSubsequence(
                        "Witness\n    2.000s  office  sold seat-12\n",
                        "Lines that mention seat-12\n    0.000s  office  sold seat-12\n",
                        "1.000s  fault 0: kill of office, until 2.000s\n")
                .doesNotContain("Causes and effects");
        assertThat(directory.resolve("why/explain.html")).content().contains("<mark>seat-12");

        // A rerun would not reproduce an edit of the result.
        var result = directory.resolve("run/result.json");
        Files.writeString(result, Files.readString(result).replace("sold seat", "kept seat"));
        assertThat(Cli.run("explain", pathOf("run"), "--out", pathOf("why")).out())
                .contains("kept seat");
    }

    @Test
    @Tag("slow")
    @Tag("commands")
    void aScenarioFileGetsCounterfactualsOnlyOnRequest() {
        assertThat(Cli.run("explain", pathOf("tickets.yaml"), "--out", pathOf("why")).out())
                .contains("Witness")
                .doesNotContain("Causes and effects");
        assertThat(
                        Cli.run(
                                        "explain",
                                        pathOf("tickets.yaml"),
                                        "--counterfactual",
                                        "--out",
                                        pathOf("why"))
                                .out())
                .contains("Causes and effects");
    }

    private String writeScenario(String program, String rest) throws IOException {
        Files.writeString(directory.resolve("App.java"), program);
        return Files.writeString(
                        directory.resolve("app.yaml"),
                        "apiVersion: faultline/v2\nname: app\n" + rest)
                .toString();
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void remediesAreSoughtOnRequestAmongTheParametersButNotTheFaults() throws IOException {
        var file =
                writeScenario(
                        """
                        class App {
                            static void main(String[] args) throws Exception {
                                while (true) {
                                    long before = System.currentTimeMillis();
                                    Thread.sleep(100);
                                    if (System.currentTimeMillis() - before > Long.parseLong(args[0])) {
                                        IO.println("lease expired");
                                    }
                                }
                            }
                        }
                        """,
                        """
                        params: { lease: 1000, unused: 5, pause: 2s }
                        programs: { app: { main: App.java, arguments: [$lease, $unused] } }
                        phases: { chaos: 5s }
                        faults: [{ at: 1s, for: $pause, pause: { nodes: [app] } }]
                        expect: { observed: [{ printed: { line: /expired/ }, count: 0 }] }
                        """);

        var plain = Cli.run("explain", file, "--out", pathOf("why"));
        assertThat(plain.out()).doesNotContain("--set");
        assertThat(plain.out() + plain.err()).contains("add --remedies");

        var explained = Cli.run("explain", file, "--remedies", "--out", pathOf("why"));
        assertThat(explained.code()).isZero();
        var proposed =
                Pattern.compile("--set (\\S+)")
                        .matcher(explained.out())
                        .results()
                        .map(it -> it.group(1))
                        .toList();
        assertThat(proposed).as(explained.out()).singleElement().asString().startsWith("lease=");
        assertThat(Cli.run("run", file, "--out", pathOf("run")).code()).isOne();
        assertThat(
                        Cli.run("run", file, "--set", proposed.getFirst(), "--out", pathOf("run"))
                                .code())
                .isZero();
    }

    @Test
    @Tag("slow")
    @Tag("commands")
    void anInconclusiveOutageIsExplainedButNotCalledAViolation() throws IOException {
        var file =
                writeScenario(
                        """
                        class App {
                            static void main() throws Exception {
                                var address = new java.net.InetSocketAddress(8080);
                                var server = com.sun.net.httpserver.HttpServer.create(address, 0);
                                server.createContext("/", exchange -> {
                                    exchange.sendResponseHeaders(200, -1);
                                    exchange.close();
                                });
                                server.start();
                            }
                        }
                        """,
                        """
                        programs: { app: { main: App.java } }
                        clients: { buyer: { http: { hosts: app, port: 8080 }, read: { get: / } } }
                        phases: { chaos: 5s, quiet: 5s }
                        faults: [{ at: 4s, kill: { nodes: [app] } }]
                        """);

        var explain = Cli.run("explain", file, "--out", pathOf("why"));

        assertThat(explain.code()).isEqualTo(2);
        assertThat(explain.out())
                .startsWith("app, seed 1: clients make progress (inconclusive)\n")
                .contains("Load before and during the outage");
        assertThat(Path.of(pathOf("why"), "explain.html"))
                .content()
                .contains("<header class=\"banner inconclusive\">", "(inconclusive)</h1>");
    }

    @Test
    @Tag("slow")
    @Tag("commands")
    void aCounterfactualIsIdenticalUpToItsFaultAndNamesTheLinesThatItLacks() throws IOException {
        var file =
                writeScenario(
                        """
                        class App {
                            static void main() throws Exception {
                                while (true) {
                                    var before = java.time.Instant.now();
                                    Thread.sleep(100 + new java.util.Random().nextInt(50));
                                    var now = java.time.Instant.now();
                                    IO.println(now + " tick " + java.util.UUID.randomUUID());
                                    if (now.isAfter(before.plusSeconds(1))) {
                                        IO.println(now + " lease expired");
                                    }
                                }
                            }
                        }
                        """,
                        """
                        programs: { a: { main: App.java }, b: { like: a } }
                        phases: { warmup: 1s, chaos: 8s }
                        faults:
                          - { at: 1s, for: 500ms, pause: { nodes: [b] } }
                          - { at: 3s, for: 2s..3s, pause: { nodes: [a] } }
                        expect: { observed: [{ printed: { line: /expired/ }, count: 0 }] }
                        """);

        var out = Cli.run("explain", file, "--counterfactual", "--out", pathOf("why")).out();

        assertThat(out)
                .contains(
                        "without fault 0: identical up to 2.000s",
                        "without fault 1: identical up to 4.000s")
                .containsPattern("only with fault 1: pause of a\n.* a .* lease expired\n\n")
                .doesNotContain("only with fault 0", "differs before", "does not link")
                .contains("Witness");
        assertThat(directory.resolve("why/explain.html")).content().contains("lease expired");
        assertThat(directory.resolve("why/explain.json")).content().contains("onlyWithFault");
    }

    /// The server blocks before it listens again after a restart, and the client waits for it.
    private static final String HANGING_PROGRAM =
            """
            import java.net.*;
            import java.nio.file.*;

            class App {
                static void main(String[] args) throws Exception {
                    if (args.length > 0) {
                        for (int i = 0; i < 4; i++) {
                            new Thread(App::idle, "idle-" + i).start();
                        }
                        return;
                    }
                    if (Files.exists(Path.of("lock"))) {
                        awaitLock();
                    }
                    Files.writeString(Path.of("lock"), "");
                    IO.println(new Object().hashCode());
                    new ServerSocket(80).accept();
                }

                static void awaitLock() throws Exception {
                    Thread.sleep(5000);
                }

                static void idle() {
                    while (true) {
                        java.util.concurrent.locks.LockSupport.parkNanos(1_000_000_000);
                    }
                }
            }
            """;

    private static final String RESTART_SCENARIO =
            """
            programs: { server: { main: App.java }, client: { like: server, arguments: [x] } }
            phases: { chaos: 3s, quiet: 8s }
            faults: [{ at: 1s, for: 1s, kill: { nodes: [server] } }]
            """;

    @Test
    void explainingAMissedDeadlineShowsAllHostsStacksAndKeepsTheFingerprint() throws IOException {
        var late =
                writeScenario(
                        HANGING_PROGRAM,
                        RESTART_SCENARIO + "expect: { eventually: [programs-up: { within: 2s }] }");
        Cli.run("run", late, "--out", pathOf("late"));

        assertThat(Cli.run("explain", pathOf("late"), "--out", pathOf("why")).out())
                .containsSubsequence(
                        "Thread dumps at 5.000s",
                        "client: up, 4 threads",
                        "\"idle-0\", \"idle-1\", \"idle-2\" and 1 more: TIMED_WAITING",
                        "server: up, 1 thread",
                        "App.awaitLock(App.java:");

        var timely =
                writeScenario(
                        HANGING_PROGRAM,
                        RESTART_SCENARIO + "expect: { eventually: [programs-up: { within: 7s }] }");
        assertThat(Cli.run("run", timely, "--out", pathOf("timely")).code()).isZero();
        assertThat(fingerprint("timely")).isEqualTo(fingerprint("late"));
    }

    @Test
    @Tag("slow")
    @Tag("commands")
    void aRerunWithOtherRandomNumbersMayBeginAfterTheDeadline() throws IOException {
        // Later times are tested only if the outcome depends on the seed.
        var late =
                writeScenario(
                        HANGING_PROGRAM.replace("5000", "Math.random() < 0.5 ? 5000 : 0"),
                        RESTART_SCENARIO
                                + "seed: 6\nexpect: { eventually: [programs-up: { within: 2s }] }");

        var explained =
                Cli.run("explain", late, "--no-return", "--rolls", "1", "--out", pathOf("why"));

        assertThat(explained.code()).isZero();
        assertThat(explained.out()).containsPattern("11.000s +1 / 1");
    }

    private String fingerprint(String results) throws IOException {
        return Fields.read(Files.readString(directory.resolve(results + "/result.json")))
                .text("fingerprint");
    }

    @Test
    @Tag("slow")
    @Tag("commands")
    void explainingAProgramThatNeverExitsShowsTheStacksAtTheEndOfTheRun() throws IOException {
        var file =
                writeScenario(
                        HANGING_PROGRAM,
                        RESTART_SCENARIO + "expect: { observed: [program-exited: { code: 0 }] }");
        Cli.run("run", file, "--out", pathOf("run"));

        assertThat(directory.resolve("run/report.html"))
                .content()
                .containsPattern(
                        inOrder("Thread dumps at 11.000s", "App.idle(", "ServerSocket.accept("));
    }

    @Test
    @Tag("slow")
    @Tag("commands")
    void explainingADeadlockShowsAllHostsStacksFromBeforeTheKill() throws IOException {
        var file =
                writeScenario(
                        """
                        class App {
                            static final Object X = new Object(), Y = new Object();

                            static void main(String[] args) throws Exception {
                                if (args.length == 0) {
                                    new Thread(() -> lock(X, Y), "other").start();
                                    lock(Y, X);
                                }
                                Thread.sleep(99_000);
                            }

                            static void lock(Object first, Object second) {
                                synchronized (first) {
                                    java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
                                    synchronized (second) {}
                                }
                            }
                        }
                        """,
                        """
                        programs: { a: { main: App.java }, b: { like: a, arguments: [x] } }
                        phases: { chaos: 15s }
                        faults: [{ at: 12s, kill: { nodes: [a] } }]
                        """);
        Cli.run("run", file, "--out", pathOf("run"));

        assertThat(Cli.run("explain", pathOf("run"), "--out", pathOf("why")).out())
                .containsSubsequence(
                        "Thread dumps at 10.000s", "held by \"other\"", "b: up, 1 thread");
    }

    @Test
    @Tag("slow")
    @Tag("commands")
    void aLostEntryIsTracedToTheWriteThatACrashDiscarded() {
        Cli.run(
                "run",
                "../docs/examples/applications/my-service/my-service.yaml",
                "--out",
                pathOf("run"));

        assertThat(Cli.run("explain", pathOf("run"), "--out", pathOf("why")).out())
                .containsPattern(
                        "lost write of bytes \\S+ \"(writer-\\S+)\\\\n\", made at \\S+ contains"
                                + " \\1\n");
    }
}
