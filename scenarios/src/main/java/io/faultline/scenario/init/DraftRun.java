package io.faultline.scenario.init;

import io.faultline.jdk.GuestReport.ClientStatus;
import io.faultline.jdk.GuestReport.Status;
import io.faultline.kernel.Annotation;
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
import io.faultline.scenario.SystemUnderTest;
import io.faultline.scenario.Vocabulary;
import io.faultline.scenario.judge.StartupFailure;
import io.faultline.scenario.judge.UnreachedAddresses;
import io.faultline.scenario.log.HostLogs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// A short fault-free trial run of a scenario that `init` has drafted, to test candidate clients.
/// With one client, it passes if that client becomes ready and its writes are listed. With several,
/// it shows which of them become ready.
final class DraftRun {

    /// The time for services that find each other through a registry.
    static final String SLOW_START = "180s";

    private final SystemUnderTest system;
    private final Run run;
    private final Map<String, ClientDraft> clients;

    /// Why a trial has failed.
    ///
    /// @param setting the path of the setting to edit
    /// @param isStart whether a program could not start, which no other client would change
    record Failure(String setting, String cause, boolean isStart) {}

    private DraftRun(Scenario scenario, Map<String, ClientDraft> clients) {
        system = scenario.system();
        run = Run.of(scenario, "", "");
        this.clients = clients;
    }

    static DraftRun of(
            ProjectScenario scenario,
            List<ClientDraft> drafts,
            boolean isReplicated,
            Consumer<String> progress) {
        var clients = new LinkedHashMap<String, ClientDraft>();
        drafts.forEach(draft ->
                clients.put(
                        ClientDraft.NAME
                                + (drafts.size() == 1 ? "" : (char) ('a' + clients.size())),
                        draft));
        var settings =
                ProjectScenario.map("readyWithin", scenario.isSlowToConnect() ? SLOW_START : "12s");
        clients.forEach((name, draft) ->
                settings.put(
                        name, drafts.size() == 1 ? draft.settings(name) : distinct(name, draft)));
        // One client writes enough to fill more than a default page.
        var rest =
                drafts.isEmpty()
                        ? ProjectScenario.yaml("phases", Map.of("chaos", "10s"))
                        : ProjectScenario.yaml(
                                "clients",
                                settings,
                                "expect",
                                Map.of("always", List.of(drafts.getFirst().workload().check())),
                                "phases",
                                ProjectScenario.map(
                                        "chaos",
                                        drafts.size() == 1 ? "4s" : "1ms",
                                        "quiet",
                                        "2s",
                                        "verify",
                                        "4s"));
        var source =
                new Source(
                        "draft",
                        scenario.system(isReplicated) + rest,
                        Optional.of(scenario.folder()));
        return new DraftRun(
                new ScenarioParser(Vocabulary.ANY, progress)
                        .read(source, Map.of())
                        .build(progress)
                        .scenario(),
                clients);
    }

    /// Clients that save assigned ids must not share a write or a list. That does not matter for
    /// becoming ready, so a URL parameter and a table alias tell them apart.
    private static Map<String, Object> distinct(String name, ClientDraft draft) {
        var settings = draft.settings(name);
        if (draft.workload().source() == WorkloadDraft.Source.TABLE) {
            var write = new LinkedHashMap<>(draft.workload().write());
            write.compute(
                    "post", (_, path) -> path + (path.toString().contains("?") ? "&" : "?") + name);
            settings.put("write", write);
            settings.put(
                    "list", Map.of("query", draft.workload().list().get("query") + " " + name));
        }
        return settings;
    }

    /// The clients that have written an id and found it in their list.
    List<ClientDraft> ready() {
        var names =
                Annotation.in(run.result().trace(), ClientStatus.class).stream()
                        .filter(it -> it.value().status() == Status.READY)
                        .map(it -> it.entry().actor())
                        .toList();
        return clients.keySet().stream().filter(names::contains).map(clients::get).toList();
    }

    List<String> unreached() {
        return UnreachedAddresses.sentences(system, run.remains());
    }

    Optional<Failure> failure() {
        if (run.failure().isPresent()) {
            return Optional.of(
                    new Failure(
                            "programs",
                            "internal error; please report it: " + run.failure().get().getMessage(),
                            true));
        }
        if (run.limitation().isPresent()) {
            return Optional.of(new Failure("programs", run.limitation().get().finding(), true));
        }
        return run.falseStart()
                .map(start ->
                        new Failure("programs." + program(start.program()), start.sentence(), true))
                .or(() ->
                        Optional.of(run.result().verdict())
                                .filter(it ->
                                        !clients.isEmpty() && it.exitCodeAllowingVacuous() != 0)
                                .map(_ -> ofClient()));
    }

    private String program(String host) {
        return clients.values().stream()
                .map(it -> it.program().name)
                .filter(it -> host.equals(it + "1") || host.equals(it + "2"))
                .findFirst()
                .orElse(host);
    }

    private Failure ofClient() {
        var open =
                run.result().verdict().judgements().stream()
                        .filter(it ->
                                it.answer() != Answer.HELD && it.concern() != Concern.COVERAGE)
                        .toList();
        var decisive =
                open.stream()
                        .filter(it -> it.answer() == Answer.VIOLATED)
                        .findFirst()
                        .or(() ->
                                open.stream()
                                        .filter(it ->
                                                it.check().equals(CheckKind.CLIENTS_READY.id()))
                                        .findFirst())
                        .or(() -> open.stream().findFirst());
        var finding = decisive.map(Judgement::finding).orElse("no write succeeded after the first");
        var trace = run.result().trace();
        var draft = clients.values().iterator().next();
        boolean hasWritten =
                ClientHistory.of(trace).calls().stream()
                        .anyMatch(it -> it.mutates() && it.status() == ClientCall.Status.OK);
        var operation =
                hasWritten
                        ? "list"
                        : draft.login(ClientDraft.NAME).steps().isEmpty() ? "write" : "setup";
        var thrown =
                StartupFailure.lastException(
                                trace,
                                host -> program(host).equals(draft.program().name),
                                decisive.map(it -> it.witness().orElse(0)).orElse(0))
                        .filter(_ -> ready().isEmpty())
                        .map(it -> "; %s printed: %s".formatted(draft.program().name, it));
        return new Failure(
                "clients." + ClientDraft.NAME + "." + operation,
                finding + thrown.orElse(""),
                false);
    }

    /// Writes the logs of its hosts below a directory.
    Path writeLogs(Path directory) throws IOException {
        return HostLogs.write(run.result().trace(), List.of(), Files.createDirectories(directory));
    }
}
