package io.faultline.scenario.init;

import io.faultline.jdk.GuestReport.Status;
import io.faultline.kernel.Outcome;
import io.faultline.kernel.Trace;
import io.faultline.model.runtime.ClientReported;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.invariant.history.ClientHistory;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;
import io.faultline.scenario.client.Clients;
import io.faultline.scenario.client.WatchedDatabases;
import io.faultline.scenario.definition.ComparedEffects;
import io.faultline.scenario.definition.Vocabulary;
import io.faultline.scenario.judge.StartupFailure;
import io.faultline.scenario.judge.SystemJudge;
import io.faultline.scenario.log.HostLogs;
import io.faultline.scenario.program.judge.UnreachedAddresses;
import io.faultline.scenario.program.judge.UnreachedServices;
import io.faultline.scenario.worker.StartupReporter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A short fault-free trial run of a scenario that `init` has drafted, to test candidate clients.
/// With one client, it passes if that client becomes ready and its writes are listed. With several,
/// it shows which of them become ready.
final class DraftRun {

    /// In real time, for a test or for several drafts together. A search could not repeat a client
    /// that takes longer.
    private static final Duration TIME_LIMIT = Duration.ofMinutes(3);

    private final Scenario scenario;
    private final Run run;
    private final Duration realTime;

    private final Map<String, ClientDraft> clients;

    /// Why a trial has failed.
    ///
    /// @param settingToEdit the path of the setting to edit
    /// @param isStartupFailure whether a program could not start, which no other client would
    ///   change
    record Failure(String settingToEdit, String cause, boolean isStartupFailure) {}

    private DraftRun(Scenario scenario, Map<String, ClientDraft> clients, Supplier<Run> runner) {
        this.scenario = scenario;
        long start = System.nanoTime();
        this.run = runner.get();
        this.realTime = Duration.ofNanos(System.nanoTime() - start);
        this.clients = clients;
    }

    static DraftRun runTrial(
            ScenarioDraft scenario,
            List<ClientDraft> drafts,
            boolean isReplicated,
            Consumer<String> progress) {
        var clients = new LinkedHashMap<String, ClientDraft>();
        boolean isAlone = drafts.size() == 1;
        for (var draft : drafts) {
            clients.put(
                    scenario.clientName() + (isAlone ? "" : (char) ('a' + clients.size())), draft);
        }
        var settings =
                ScenarioDraft.mapOf(
                        "readyWithin", Survey.formatSeconds(scenario.trialReadyTimeout()));
        clients.forEach((name, draft) ->
                settings.put(
                        name, isAlone ? draft.settings(name) : draft.settingsForSharedTrial(name)));
        // One client writes enough to fill more than a default page.
        var phases =
                ScenarioDraft.mapOf("chaos", isAlone ? "4s" : "1ms", "quiet", "2s", "verify", "4s");
        var rest =
                drafts.isEmpty()
                        ? ScenarioDraft.toYaml("phases", Map.of("chaos", "10s"))
                        : ScenarioDraft.toYaml(
                                "clients",
                                settings,
                                "expect",
                                drafts.getFirst().expectSection(),
                                "phases",
                                phases);
        var choice = new ScenarioDraft.Choice(Optional.empty(), isReplicated);
        var parsed =
                parseAndPrepare(
                        scenario.systemYaml(choice) + rest, scenario.scenarioDirectory(), progress);
        return new DraftRun(
                parsed,
                clients,
                () ->
                        drafts.size() > 1
                                ? runWithinLimit(parsed)
                                : runWithProgress(parsed, progress));
    }

    /// @throws ScenarioException if the test's tool or image is missing
    static DraftRun runTest(ScenarioDraft scenario, TestClient test, Consumer<String> progress) {
        var rest =
                ScenarioDraft.toYaml(
                        "clients",
                        test.clientsSection(scenario.clientName()),
                        "expect",
                        test.expectSection(),
                        "phases",
                        ScenarioDraft.mapOf("chaos", "1s", "quiet", "1s", "verify", "5s"));
        var parsed =
                parseAndPrepare(
                        scenario.systemYaml(new ScenarioDraft.Choice(Optional.of(test), false))
                                + rest,
                        scenario.scenarioDirectory(),
                        progress);
        return new DraftRun(
                parsed, Map.of(scenario.clientName(), test), () -> runWithinLimit(parsed));
    }

    private static Run runWithinLimit(Scenario scenario) {
        var isLate =
                new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, TIME_LIMIT.toSeconds(), TimeUnit.SECONDS);
        var run =
                Run.of(
                        scenario,
                        new Run.Options("", "")
                                .watchedBy(simulation -> isLate.thenRun(simulation::interrupt)));
        isLate.cancel(false);
        return run;
    }

    Duration realTime() {
        return realTime;
    }

    Trace trace() {
        return run.result().trace();
    }

    boolean isCalledByClient(String program) {
        var hosts = Clients.in(scenario).map(Clients::hosts).orElse(Set.of());
        return run.remains().requests().dependencies().stream()
                .anyMatch(
                        it -> it.callee().equals(program) && hosts.contains(it.series().caller()));
    }

    /// Whether the comparison of effects has something to watch: a database that it reads, or calls
    /// to a program that is no backing service.
    boolean hasComparableEffects() {
        var effects = new ComparedEffects(scenario);
        if (!effects.isWanted() || effects.obstacle().isPresent()) {
            return false;
        }
        if (!WatchedDatabases.in(effects.scenario()).isEmpty()) {
            return true;
        }
        var clients = Clients.in(scenario).orElseThrow().hosts();
        return run.remains().requests().dependencies().stream()
                .filter(it -> it.isBetweenPrograms() && !clients.contains(it.series().caller()))
                .anyMatch(it -> !scenario.system().isService(it.callee()));
    }

    boolean hasFalseStart() {
        return run.falseStart().isPresent();
    }

    boolean hasWritten() {
        return ClientHistory.of(trace()).calls().stream()
                .anyMatch(it -> it.mayMutate() && it.status() == ClientCall.Status.OK);
    }

    /// @throws ScenarioException if the draft is invalid, or a program cannot be prepared
    static Scenario parseAndPrepare(String text, Path folder, Consumer<String> progress) {
        return new ScenarioParser(Vocabulary.ANY, progress)
                .read(new Source("draft", text, Optional.of(folder)), Map.of())
                .buildPrograms(progress)
                .scenario();
    }

    /// Runs a scenario, and reports now and then which hosts are still starting.
    static Run runWithProgress(Scenario scenario, Consumer<String> progress) {
        try (var reporter = new StartupReporter(progress)) {
            return Run.of(scenario, new Run.Options("", "").watchedBy(reporter::watch));
        }
    }

    /// The clients that have written an id and found it in their list.
    List<ClientDraft> readyClients() {
        var names =
                run.result().trace().stream()
                        .filter(it ->
                                it.what() instanceof ClientReported report
                                        && report.status() == Status.READY)
                        .map(Trace.Entry::actor)
                        .toList();
        return clients.keySet().stream().filter(names::contains).map(clients::get).toList();
    }

    List<String> unreachedAddresses() {
        return UnreachedAddresses.descriptions(scenario.system(), run.remains());
    }

    List<String> unreachedServices() {
        return UnreachedServices.in(scenario, trace(), ClientHistory.of(trace()));
    }

    Optional<Failure> failure() {
        if (run.failure().isPresent()) {
            return Optional.of(
                    new Failure(
                            "programs",
                            "internal error; please report it: " + run.failure().get().getMessage(),
                            true));
        }
        if (run.remains().outcome().ending() == Outcome.Ending.INTERRUPTED) {
            return Optional.of(
                    new Failure(
                            "clients",
                            "its trial was stopped after %s of real time; choose a smaller test"
                                    .formatted(Survey.formatSeconds(TIME_LIMIT)),
                            false));
        }
        if (run.limitation().isPresent()) {
            return Optional.of(new Failure("programs", run.limitation().get().finding(), true));
        }
        return run.falseStart()
                .map(start ->
                        new Failure(
                                "programs." + programOfHost(start.programName()),
                                start.description() + describeServers(),
                                true))
                .or(() ->
                        Optional.of(run.result().verdict())
                                .filter(it ->
                                        !clients.isEmpty() && it.exitCodeAllowingVacuous() != 0)
                                .map(_ -> clientFailure()));
    }

    /// A program may need another version than the one that is installed.
    private String describeServers() {
        var servers =
                SystemJudge.of(scenario).servers().stream()
                        .map(it -> it.product() + " " + it.version())
                        .distinct()
                        .toList();
        return servers.isEmpty()
                ? ""
                : " (with %s; 'server.version' selects another version)"
                        .formatted(String.join(", ", servers));
    }

    private String programOfHost(String host) {
        return clients.values().stream()
                .map(it -> it.target().name())
                .filter(it -> host.equals(it + "1") || host.equals(it + "2"))
                .findFirst()
                .orElse(host);
    }

    private Failure clientFailure() {
        var open =
                run.result().verdict().judgements().stream()
                        .filter(it ->
                                it.answer() != Answer.HELD && it.concern() != Concern.COVERAGE)
                        .toList();
        var readiness = CheckKind.CLIENTS_READY.idWithoutKey();
        var decisive =
                open.stream()
                        .filter(it -> it.answer() == Answer.VIOLATED)
                        .findFirst()
                        .or(() ->
                                open.stream()
                                        .filter(it -> it.check().equals(readiness))
                                        .findFirst())
                        .or(() -> open.stream().findFirst());
        var finding = decisive.map(Judgement::finding).orElse("no write succeeded after the first");
        var trace = run.result().trace();
        var draft = clients.values().iterator().next();

        int witness = decisive.map(it -> it.witness().orElse(0)).orElse(0);
        var target = draft.target().name();
        var thrown =
                StartupFailure.lastException(
                                trace, host -> programOfHost(host).equals(target), witness)
                        .filter(_ -> readyClients().isEmpty())
                        .map(it -> "; %s printed: %s".formatted(target, it));
        var client = clients.keySet().iterator().next();
        var path = "clients." + client + "." + draft.suspectRequest(hasWritten());
        return new Failure(path, finding + thrown.orElse(""), false);
    }

    /// Writes the logs of its hosts below a directory.
    Path writeLogs(Path directory) throws IOException {
        return HostLogs.write(
                run.result().trace(), List.of(), false, Files.createDirectories(directory));
    }
}
