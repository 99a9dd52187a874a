package io.faultline.scenario.init;

import io.faultline.driver.ProbeFinding;
import io.faultline.driver.ServiceProbe;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.runtime.net.UnreachedAddress;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.client.DriverClassPath;
import io.faultline.scenario.service.ServiceKind;
import io.faultline.toolchain.Libraries;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// A run without faults in which [ServiceProbe] examines a [Stack] from another simulated host, and
/// what it has found there.
public final class Survey {

    private static final String PROBE_HOST = "faultline-probe";
    private static final int MAX_ROUNDS = 5;

    /// For the probe's own requests.
    private static final Duration PROBE_REQUEST_TIME_BUDGET = Duration.ofMinutes(2);

    private final Run run;
    private final List<ProbeFinding> findings = new ArrayList<>();
    private Duration duration = Duration.ZERO;

    private Survey(Stack stack, Consumer<String> progress) {
        var settings =
                ScenarioDraft.mapOf("apiVersion", Scenario.API_VERSION, "name", stack.name());
        settings.putAll(stack.settings(false));
        ScenarioDraft.addProgram(settings, PROBE_HOST, probeProgramSettings(stack));
        settings.put(
                "clients",
                ScenarioDraft.mapOf(
                        "readyWithin",
                        formatSeconds(stack.maxStartupTime().plus(PROBE_REQUEST_TIME_BUDGET)),
                        PROBE_HOST + "-client",
                        ScenarioDraft.mapOf(
                                "http",
                                Map.of("hosts", PROBE_HOST, "port", ServiceProbe.COMPLETION_PORT),
                                "read",
                                Map.of("get", "/"))));
        settings.put("phases", ScenarioDraft.mapOf("chaos", "1ms", "quiet", "1ms", "verify", "1s"));
        run =
                DraftRun.runWithProgress(
                        DraftRun.parseAndPrepare(
                                ScenarioDraft.toYaml(settings),
                                stack.scenarioDirectory(),
                                progress),
                        progress);
        for (var entry : run.result().trace().only(Printed.class)) {
            if (entry.actor().equals(PROBE_HOST) && entry.what() instanceof Printed(var line, _)) {
                ProbeFinding.parse(line).ifPresent(findings::add);
                duration = Duration.ofNanos(entry.time().nanos());
            }
        }
    }

    /// Surveys a stack, and again whenever that has led to a correction of its settings.
    ///
    /// @throws ScenarioException if a program cannot be prepared
    static Survey runUntilSettingsStable(Stack stack, Consumer<String> progress) {
        progress.accept("starting the system to look for its routes and tables");
        var survey = new Survey(stack, progress);
        for (int round = 1; round < MAX_ROUNDS && stack.correctSettingsFrom(survey); round++) {
            progress.accept("starting it again with corrected settings");
            survey = new Survey(stack, progress);
        }
        return survey;
    }

    private static Map<String, Object> probeProgramSettings(Stack stack) {
        var arguments =
                new ArrayList<>(
                        List.of(
                                "addresses="
                                        + stack.candidateAddresses().stream()
                                                .map(it ->
                                                        stack.firstHost(it.host())
                                                                + ":"
                                                                + it.port())
                                                .collect(Collectors.joining(" ")),
                                "health=" + String.join(" ", stack.healthCheckPaths()),
                                "wait=" + stack.maxStartupTime(),
                                "databases="
                                        + stack.databases().stream()
                                                .map(Stack.Database::host)
                                                .collect(Collectors.joining(" "))));
        stack.adminAuthorization().ifPresent(it -> arguments.add("account=" + it));
        for (var database : stack.databases()) {
            var settings =
                    ScenarioDraft.mapOf(
                            "hosts",
                            database.host(),
                            "server",
                            database.kind().name(),
                            "port",
                            database.kind().port(),
                            "timeout",
                            Duration.ofSeconds(5),
                            "authSource",
                            "admin");
            database.user()
                    .or(() -> database.kind().jdbcDriverCoordinates().map(_ -> "faultline"))
                    .ifPresent(it -> settings.put("user", it));
            database.password().ifPresent(it -> settings.put("password", it));
            settings.forEach((key, value) ->
                    arguments.add("database.%s.%s=%s".formatted(database.host(), key, value)));
        }
        var drivers =
                stack.databases().stream()
                        .map(it ->
                                it.kind()
                                        .jdbcDriverCoordinates()
                                        .orElseGet(ServiceKind::mongoDbDriverCoordinates))
                        .map(it -> new Libraries(List.of(it)));
        var classPath =
                DriverClassPath.withLibraries(drivers).stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        return ScenarioDraft.mapOf(
                "main",
                ServiceProbe.class.getName(),
                "classPath",
                ProgramDraft.escapeDollarSigns(classPath),
                "properties",
                DriverClassPath.systemProperties(true),
                "arguments",
                arguments.stream().map(ProgramDraft::escapeDollarSigns).toList());
    }

    static String formatSeconds(Duration time) {
        return time.toSeconds() + "s";
    }

    <T extends ProbeFinding> List<T> findingsOfType(Class<T> kind) {
        return findings.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /// The virtual time at which the probe had finished.
    Duration duration() {
        return duration;
    }

    /// The names and addresses that a host has tried and never reached.
    List<UnreachedAddress> addressesUnreachedBy(String host) {
        return run.remains().unreached().stream().filter(it -> it.host().equals(host)).toList();
    }

    /// The ports on which a host has listened.
    List<Integer> listeningPorts(String host) {
        var ports = new LinkedHashSet<Integer>();
        for (var entry : run.result().trace().only(PortOpened.class)) {
            if (entry.actor().equals(host) && entry.what() instanceof PortOpened(int port)) {
                ports.add(port);
            }
        }
        return List.copyOf(ports);
    }

    /// Whether a host has listened only on an interface that the probe cannot reach.
    boolean listensOnUnreachableInterface(String host) {
        return run.remains().unreached().stream()
                .anyMatch(it ->
                        it.reason() == UnreachedAddress.Reason.OTHER_INTERFACE
                                && it.address().startsWith(host + ":"));
    }
}
