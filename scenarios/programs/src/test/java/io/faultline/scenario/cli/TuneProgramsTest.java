package io.faultline.scenario.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.client.Entries;
import io.faultline.scenario.campaign.Fields;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The calls of programs are metrics for `run`, `compare`, `sweep` and `tune`.
class TuneProgramsTest {

    private static final String SCENARIO =
            """
            apiVersion: faultline/v2
            name: failover
            params: { timeout: 4000 }
            programs:
              primary: { main: "%1$s" }
              backup: { main: "%1$s" }
              client: { main: "%2$s", starts: 100ms, files: { client.conf: "timeout=$timeout" } }
            phases: { warmup: 1s, chaos: 5s, quiet: 4s }
            faults:
              - { at: 1s, for: 700ms, pause: { nodes: [primary] } }
              - { at: 4s, crash: { nodes: [primary] } }
            expect: { observed: [{ by: client, program-started: {} }] }
            """
                    .formatted(escapedClassName(Server.class), escapedClassName(Client.class));

    private static final String PING = "PING\r\n";

    private static final String NO_EARLY_FAILOVER_GOAL =
            "lines.printed{line:/^failover/,node:client}<=1";

    @TempDir private Path folder;

    static class Server {

        public static void main(String[] args) throws IOException {
            try (var server = new ServerSocket(7000)) {
                while (true) {
                    try (var socket = server.accept()) {
                        socket.getInputStream().readNBytes(PING.length());
                        socket.getOutputStream().write(1);
                    }
                }
            }
        }
    }

    /// Fails over after a timeout, and returns to the primary once if it is still there.
    static class Client {

        private static String server = "primary";

        public static void main(String[] args) throws Exception {
            int timeout = Integer.parseInt(Files.readString(Path.of("client.conf")).split("=")[1]);
            Entries.write(
                    Duration.ofMillis(100),
                    entry -> {
                        if (entry.endsWith("-25")) {
                            server = "primary";
                        }
                        try (var socket = new Socket()) {
                            socket.connect(new InetSocketAddress(server, 7000), timeout);
                            socket.setSoTimeout(timeout);
                            socket.getOutputStream()
                                    .write(PING.getBytes(StandardCharsets.US_ASCII));
                            socket.getInputStream().read();
                        } catch (IOException e) {
                            System.out.println("failover");
                            server = "backup";
                            throw e;
                        }
                    });
        }
    }

    private static String escapedClassName(Class<?> main) {
        return main.getName().replace("$", "$$");
    }

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(folder.resolve("s.yaml"), SCENARIO);
    }

    private Cli runCommand(String command, String out, String... options) {
        var first = Stream.of(command, path("s.yaml"), "--out", path(out));
        return Cli.run(Stream.concat(first, Stream.of(options)).toArray(String[]::new));
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    private void writeThreshold(String line) throws IOException {
        Files.writeString(folder.resolve("s.yaml"), SCENARIO + "thresholds: { " + line + " }\n");
    }

    @Test
    @Tag("extended")
    void tuneDerivesMissingTimeoutValuesFromTheLatenciesOfAttempts() throws IOException {
        Files.writeString(folder.resolve("s.yaml"), SCENARIO.replace("for: 700ms", "for: 70ms"));

        var tuned =
                runCommand(
                        "tune", "derived", "--vary", "timeout", "--repeat", "2", "--confirm", "2");

        assertThat(tuned.out())
                .contains("2 fresh seeds cannot show a significant difference; use --confirm ")
                .contains("values of timeout (taken as milliseconds) from client → ")
                .containsPattern("a 99th percentile needs 1.000 attempts, .* use --repeat \\d+");
        assertThat(folder.resolve("derived/tune.html"))
                .content()
                .contains("Latencies behind timeout", "current 4.000s", ">best ");
    }

    @Test
    void varyingASettingOtherThanATimeoutRequiresExplicitValues() {
        var refused = runCommand("tune", "refused", "--vary", "name");

        assertThat(refused.code()).isEqualTo(64);
        assertThat(refused.err()).contains("name is 'failover'", "--vary name=A,B,C");
    }

    @Test
    void calibrateAddsTheCostsOfServersToACopyOfTheScenario() throws IOException {
        Files.writeString(
                folder.resolve("s.yaml"),
                SCENARIO.replace("primary: { main: ", "primary: # kept\n    { main: "));

        var measured = Cli.run("calibrate", path("s.yaml"), "--emit", path("costs.yaml"));

        assertThat(measured.code()).as(measured.out() + measured.err()).isZero();
        assertThat(measured.out()).containsPattern("primary +PING +\\d+ ").doesNotContain("backup");
        assertThat(folder.resolve("costs.yaml"))
                .content()
                .containsPattern("# kept\n    \\{ main: .*, cpu: \\{ cores: 1, start: ");
        assertThat(Cli.run("run", path("costs.yaml"), "--out", path("costs")).code()).isZero();
    }

    @Test
    void aRunReportsItsCallsAndAThresholdCatchesTheOutage() throws IOException {
        writeThreshold("success.gap: [max<2s]");

        var slow = runCommand("run", "slow", "--verbose");

        assertThat(slow.code()).as(slow.out() + slow.err()).isEqualTo(4);
        assertThat(slow.out())
                .containsPattern("client.latency .* 4\\.1\\d*s\n")
                .containsPattern("success.gap .* 4\\.1\\d*s\n")
                .containsPattern("error.rate .*\\(1 of \\d+ calls\\)");
        assertThat(folder.resolve("slow/hist/client.latency.hlog"))
                .content()
                .contains("Tag=operation:add,", "Tag=during:chaos,");
        assertThat(folder.resolve("slow/report.html"))
                .content()
                .contains("client.latency{operation:add}");
        assertThat(runCommand("run", "fast", "--set", "timeout=1000").code()).isZero();
        assertThat(Cli.run("compare", path("slow"), path("fast")).out())
                .containsPattern("success.gap max +4\\.1\\d*s +1\\.1\\d*s");
    }

    @ParameterizedTest
    @CsvSource({"client.latency, p99<1s", "requests.failed, =0", "error.rate, <1%"})
    void aThresholdOnCallsThatNeverHappenedIsInconclusive(String metric, String condition)
            throws IOException {
        writeThreshold("\"%s{operation:read}\": [\"%s\"]".formatted(metric, condition));

        var run = runCommand("run", "out");

        assertThat(run.code()).as(run.out() + run.err()).isEqualTo(2);
        assertThat(run.out()).contains("to measure");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    request.latency: [max<1s]                 | is not measured for programs; use one of client.latency
                    "requests.failed{partition:P0}": ["=0"]   | available tags: during, node
                    "error.rate{node:clent}": ["=0"]          | did you mean 'client'
                    "lines.printed{line:/(/}": ["=0"]         | not a valid regular expression
                    """)
    void aThresholdThatProgramsCannotMeasureIsRejected(String line, String message)
            throws IOException {
        writeThreshold(line);

        var run = runCommand("run", "out");

        assertThat(run.code()).isEqualTo(65);
        assertThat(run.err()).contains("s.yaml:13:", message);
    }

    @Test
    void anErrorInAProgramIsNotBlamedOnItsThresholds() throws IOException {
        writeThreshold("success.gap: [max<2s]");

        assertThat(runCommand("run", "out", "--set", "programs.client.starts=soon").err())
                .contains("soon")
                .doesNotContain("success.gap");
    }

    @Test
    void tuneRejectsMissingOrInvalidOptionsBeforeAnyRun() {
        assertThat(runCommand("tune", "out").err()).contains("--vary timeout=around");
        assertThat(
                        runCommand(
                                        "tune",
                                        "out",
                                        "--vary",
                                        "timeout=around",
                                        "--minimise",
                                        "mistakes")
                                .err())
                .contains("'false.failures' is not measured for programs");
        assertThat(
                        runCommand(
                                        "tune",
                                        "out",
                                        "--vary",
                                        "timeout=1,2",
                                        "--goal",
                                        "error.rate{node:x}=0")
                                .err())
                .contains("unknown node 'x'");
        assertThat(
                        Cli.run(
                                        "tune",
                                        "three-regions",
                                        "--minimise",
                                        "success.gap max",
                                        "--out",
                                        path("out"))
                                .err())
                .contains("only in scenarios with programs");
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void tuneChoosesTheShortestTimeoutThatOutlastsThePause() throws IOException {
        var tune =
                runCommand(
                        "tune",
                        "out",
                        "--vary",
                        "timeout=oops,250,1000,2000",
                        "--goal",
                        NO_EARLY_FAILOVER_GOAL);

        assertThat(tune.out())
                .as(tune.err())
                .startsWith("BETTER  failover: timeout=1000 ")
                .containsPattern("timeout=oops is excluded: .*NumberFormatException")
                .containsPattern("\n +250 +2 ");
        assertThat(tune.err()).contains("up to 75 runs", "10 seeds for each of at most 5");
        assertThat(folder.resolve("out/tuned.yaml"))
                .content()
                .endsWith(SCENARIO.replace("4000", "1000"));
        assertThat(folder.resolve("out/tune.html"))
                .content()
                .contains("success.gap max by timeout", "Cumulative histogram of success.gap max")
                .doesNotContain("of shard", "a shard");
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void tuneIsUnsureIfNoProgramPrintsCalls() {
        var silent = "programs.client.main=" + escapedClassName(Server.class);

        var tune =
                runCommand(
                        "tune",
                        "out",
                        "--set",
                        silent,
                        "--vary",
                        "timeout=around",
                        "--minimise",
                        "requests.failed{during:chaos,operation:add},requests.failed");

        assertThat(tune.out())
                .as(tune.err())
                .startsWith("UNSURE")
                .contains("no program printed a call line");
        assertThat(tune.code()).isEqualTo(2);
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void aSweepReportsTheGapBetweenSuccessesForEachTimeout() throws IOException {
        var sweep =
                runCommand(
                        "sweep",
                        "out",
                        "--vary",
                        "timeout=1000,3000",
                        "--repeat",
                        "3",
                        "--samples");

        assertThat(sweep.code()).as(sweep.err()).isZero();
        assertThat(folder.resolve("out/runs.csv")).content().contains("success.gap max");
        assertThat(folder.resolve("out/latencies.hlog"))
                .content()
                .contains("Tag=client.latency{operation:add;cell:1}");
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void abortOnFailIsTriggeredByAnOutageButNotByACallInFlight() throws IOException {
        writeThreshold("requests.failed: [{ threshold: \"=0\", abortOnFail: true }]");

        assertThat(runCommand("run", "out", "--set", "timeout=1500").out())
                .contains("aborted at 7.000s");
    }

    /// The command of docs/guide/clients.md.
    @Test
    @Tag("slow")
    @Tag("programs")
    void zooKeeperGetsATickTimeThatOutlastsItsPausesAndNoMore() throws IOException {
        var elections = "lines.printed{during:chaos,line:/LEADING/}";
        var gap = "success.gap max";

        var tune =
                Cli.run(
                        "tune",
                        "../docs/examples/applications/zookeeper/tick-time.yaml",
                        "--vary",
                        "tickTime=100,250,500,1000",
                        "--goal",
                        elections + "=0",
                        "--minimise",
                        gap,
                        "--repeat",
                        "3",
                        "--out",
                        path("out"));

        assertThat(tune.out())
                .as(tune.err())
                .startsWith("BETTER  zookeeper-tick-time: tickTime=500 ");
        var byTick =
                Fields.read(Files.readString(folder.resolve("out/tune.json")))
                        .list("cells")
                        .stream()
                        .map(Fields.class::cast)
                        .collect(
                                Collectors.toMap(
                                        cell -> cell.fields("values").text("tickTime"),
                                        cell -> cell.fields("numbers")));
        assertThat(number(byTick.get("250"), elections)).isPositive();
        assertThat(number(byTick.get("500"), elections)).isZero();
        // The outage is about syncLimit (5) ticks; the pauses are shorter.
        assertThat(number(byTick.get("1000"), gap))
                .isGreaterThan(4.5e9)
                .isGreaterThan(number(byTick.get("500"), gap));
        assertThat(number(byTick.get("2000"), gap)).isGreaterThan(9e9);
    }

    private static double number(Fields numbers, String name) {
        return ((Number) numbers.values().get(name)).doubleValue();
    }
}
