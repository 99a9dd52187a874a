package io.faultline.scenario.program.judge;

import io.faultline.kernel.Trace;
import io.faultline.model.fault.IncompleteRecovery;
import io.faultline.model.history.DueRedeliveries;
import io.faultline.model.observation.CallObserved;
import io.faultline.report.diagnosis.Awaiting;
import io.faultline.report.diagnosis.History;
import io.faultline.report.diagnosis.HostSetup;
import io.faultline.report.invariant.history.ClientHistory;
import io.faultline.report.sequence.StruckCall;
import io.faultline.report.text.Printable;
import io.faultline.report.timeline.FaultPeriod;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Hint;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Note;
import io.faultline.report.verdict.Occurrence;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.client.Clients;
import io.faultline.scenario.definition.ClientSection;
import io.faultline.scenario.definition.NeededEvents;
import io.faultline.scenario.execution.SimulationOutput;
import io.faultline.scenario.judge.ClientTest;
import io.faultline.scenario.judge.FinishedRun;
import io.faultline.scenario.judge.HostJudge;
import io.faultline.scenario.judge.Limitation;
import io.faultline.scenario.judge.Observability;
import io.faultline.scenario.judge.ProgramFinding;
import io.faultline.scenario.judge.ServerVersion;
import io.faultline.scenario.judge.StartupFailure;
import io.faultline.scenario.judge.ThreadCheck;
import io.faultline.scenario.program.ImageProgram;
import io.faultline.scenario.program.PreparedPrograms;
import io.faultline.scenario.program.PreparedServer;
import io.faultline.scenario.program.Programs;
import io.faultline.scenario.program.execution.CrashLoop;
import io.faultline.scenario.service.ServerSettings;
import io.faultline.scenario.service.ServiceKind;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Judges unmodified programs.
public final class ProgramJudge extends HostJudge {
    /// For so long after a fault, a consumer may still fail because a dependency is starting.
    private static final long FAULT_AFTERMATH_NANOS = Duration.ofSeconds(5).toNanos();

    private final Programs programs;

    public ProgramJudge(Programs programs, Scenario scenario) {
        super(scenario);
        this.programs = programs;
    }

    @Override
    public Set<String> servers(SimulationOutput output) {
        return Judge.serverNames(scenario);
    }

    @Override
    public Set<String> healthCheckedHosts() {
        return programs.hosts().stream()
                .filter(it -> ImageProgram.healthCheck(programs.resolvedSettings(it)).isPresent())
                .collect(Collectors.toSet());
    }

    @Override
    public HostSetup.Code code() {
        return HostSetup.Code.PROGRAMS;
    }

    @Override
    public Optional<StartupFailure> startupFailure(History history) {
        var trace = history.trace();
        return StartupFailure.in(scenario, history)
                .or(() ->
                        CrashLoop.in(scenario, programs, trace)
                                .map(it -> StartupFailure.ofCleanExit(trace, it)));
    }

    @Override
    public List<Judgement> failedChecks(FinishedRun run) {
        var results =
                new ArrayList<>(
                        new ThreadCheck(scenario, run.trace())
                                .violations(Occurrence.THREAD_DEADLOCK));
        if (run.isComplete()) {
            programs.hosts().stream()
                    .filter(it -> !run.timeline().hasStarted(it, run.endTime().nanos() - 1))
                    .map(this::neverStarted)
                    .forEach(results::add);
            var due =
                    dueRedeliveries(run).stream()
                            .filter(it -> !DueRedeliveries.isGuess(it))
                            .toList();
            // The other episodes of a run have tested something, and a note names this one.
            if (!due.isEmpty() && !new NeededEvents(scenario).hasEpisodes()) {
                results.add(neverRedelivered(due.getFirst()));
            }
        }
        return results;
    }

    /// Clients read their lists after the quiet phase, so that must last until the redelivery.
    @Override
    public void adjustAwaited(Set<Awaiting> awaited, FinishedRun run) {
        super.adjustAwaited(awaited, run);
        if (!dueRedeliveries(run).isEmpty()) {
            awaited.add(Clients.in(scenario).isPresent() ? Awaiting.REDELIVERY : Awaiting.TIME);
        }
    }

    /// A lease that is guessed from the text of a request decides no verdict.
    @Override
    public List<Hint> hints(FinishedRun run) {
        if (new NeededEvents(scenario).hasEpisodes()
                || scenario.expect().whenRecovered().period().isPresent()) {
            return List.of();
        }
        return dueRedeliveries(run).stream()
                .filter(DueRedeliveries::isGuess)
                .limit(1)
                .map(it ->
                        new Hint(
                                "a job may be delivered again",
                                "the run ended while %s may still deliver a job to %s again, if its lease is as long as it seems"
                                        .formatted(it.from(), it.to()),
                                "recovered: { period: 15m }"))
                .toList();
    }

    private static List<CallObserved> dueRedeliveries(FinishedRun run) {
        long end = run.endTime().nanos();
        if (DueRedeliveries.in(run.trace(), Long.MAX_VALUE, end).isEmpty()) {
            return List.of();
        }
        long faultsEnd =
                run.timeline().faults().stream().mapToLong(FaultPeriod::to).max().orElse(0);
        // A fault without an end waits for its call.
        for (var struck : StruckCall.in(run.trace(), run.timeline())) {
            faultsEnd = Math.max(faultsEnd, struck.entry().time().nanos());
        }
        // A stated lease replaces the guess, and a search has no time for a long one.
        boolean awaitsGuesses =
                run.scenario().clients().flatMap(ClientSection::lease).isEmpty()
                        && (!new NeededEvents(run.scenario()).hasEpisodes()
                                || end - faultsEnd < DueRedeliveries.MAX_GUESSED_NANOS);
        return DueRedeliveries.in(
                        run.trace(), Math.min(faultsEnd, end) + FAULT_AFTERMATH_NANOS, end)
                .stream()
                .filter(it -> awaitsGuesses || !DueRedeliveries.isGuess(it))
                .toList();
    }

    private static Judgement neverRedelivered(CallObserved due) {
        return Judgement.untested(
                CheckKind.REDELIVERY.idWithoutKey(),
                ("the run ended while %s could still repeat a '%s' to %s, because a fault may have"
                     + " prevented or undone its acknowledgement; make 'quiet' longer than the"
                     + " consumer's AckWait, heartbeat timeout or session timeout, and than it"
                     + " takes to subscribe again")
                        .formatted(due.from(), Printable.sanitize(due.call()), due.to()));
    }

    private Judgement neverStarted(String host) {
        var awaited = programs.resolvedSettings(host).dependencyNames();
        var reason =
                awaited.isEmpty()
                        ? "its host was down until the end of the run"
                        : "it still waited for %s (depends_on) at the end of the run"
                                .formatted(String.join(", ", awaited));
        return Judgement.untested(
                CheckKind.HOST_STARTS.idWithKey(host),
                programs.lateStartReason(host, scenario.phases()).orElse(reason));
    }

    @Override
    public List<Judgement> assertions(FinishedRun run) {
        return PreparedPrograms.of(programs.code()).assertions().check(run.trace()).stream()
                .map(it -> withJavaOnlyCaveat(it, run))
                .toList();
    }

    /// Only Java code is searched for the assertions that are never reached.
    private Judgement withJavaOnlyCaveat(Judgement result, FinishedRun run) {
        return result.is(CheckKind.OTHER_ASSERTIONS)
                        && new HostObservability(programs, run).hasCommandHosts()
                ? result.withFinding(
                        result.finding()
                                + "; those that a command neither reaches nor declares are unknown")
                : result;
    }

    @Override
    public Judgement withoutExpectations() {
        return nothingExpected(
                "programs",
                Clients.in(scenario).isPresent()
                        ? "a check of what the clients write, such as at-least-once under"
                                + " expect.always"
                        : "a custom invariant, goal or observation under expect");
    }

    @Override
    public List<Note> notes(FinishedRun run) {
        var trace = run.trace();
        var notes = new ArrayList<>(ServerNotes.of(programs, servers(), trace));
        notes.addAll(super.notes(run));
        notes.addAll(new LaunchNotes(programs, trace).notes());
        StruckCall.describeAll(trace, run.timeline())
                .forEach(it -> notes.add(new Note("calls", it)));
        IncompleteRecovery.in(trace)
                .ifPresent(it ->
                        notes.add(
                                new Note(
                                        "episodes",
                                        "the system did not recover from episode %s: %s"
                                                .formatted(
                                                        it.episode(),
                                                        Printable.sanitize(it.describe())))));
        notes.addAll(OrchestrationNotes.of(programs, run));
        notes.addAll(UnreachedAddresses.staleAddressNotes(run));
        notes.addAll(ComposeNotes.of(programs, run));
        return notes;
    }

    @Override
    public Optional<Observability> observability(FinishedRun run) {
        return Optional.of(new HostObservability(programs, run));
    }

    @Override
    public Optional<String> whyStopped(FinishedRun run) {
        return CrashLoop.in(scenario, programs, run.trace())
                .map(exit ->
                        "stopped at %s, because %s exited in the same way %s times before the first fault"
                                .formatted(
                                        run.endTime(),
                                        exit.actor(),
                                        CrashLoop.exitsPerLoop(programs, exit.actor())));
    }

    @Override
    public Optional<String> misplacedFiles(Trace trace) {
        return MisplacedFiles.hint(programs, trace);
    }

    @Override
    public List<ServerVersion> servers() {
        var servers = new ArrayList<ServerVersion>();
        for (var name : programs.programs().keySet()) {
            var settings = programs.resolvedSettings(name);
            var prepared = PreparedServer.of(settings);
            if (prepared.isPresent()) {
                var build = prepared.get().installation();
                servers.add(
                        new ServerVersion(
                                name,
                                build.product(),
                                build.version(),
                                Optional.of(prepared.get().sha256())));
            } else if (settings.service().isPresent()) {
                var service = settings.service().get();
                var release = service.javaRelease(settings.server().orElse(ServerSettings.DEFAULT));
                servers.add(
                        new ServerVersion(
                                name,
                                service == ServiceKind.KAFKA ? "Kafka" : "ZooKeeper",
                                release,
                                Optional.empty()));
            }
        }
        return servers;
    }

    @Override
    public List<String> composeNotes() {
        return ComposeNotes.ofScenario(programs, scenario);
    }

    @Override
    public List<ClientTest> tests(History history, ClientHistory calls) {
        return List.copyOf(
                TestCheck.of(
                        scenario,
                        history.trace(),
                        history.programs().orElseThrow().timeline(),
                        calls,
                        history.end().nanos()));
    }

    @Override
    public List<Judgement> judgeClients(FinishedRun run) {
        var results = new ArrayList<Judgement>();
        Clients.in(scenario)
                .ifPresent(it ->
                        results.addAll(
                                new DeclaredClientCheck(
                                                it,
                                                programs,
                                                run.trace(),
                                                run.timeline(),
                                                run.clientHistory())
                                        .judge(run.isComplete())));
        results.addAll(new TestTemplateCheck().judge(run));
        run.tests().forEach(it -> it.judge(run).ifPresent(results::add));
        results.addAll(SettledStateCheck.judgeAll(run));
        return results;
    }

    @Override
    public boolean hasJudgedTemplates(FinishedRun run) {
        return !new TestTemplateCheck().judge(run).isEmpty();
    }

    @Override
    public List<Judgement> judgeRefusals(Trace trace) {
        return RocksDbChecks.judgeRefusedCalls(trace);
    }

    @Override
    public Optional<Limitation> firstRefusal(Trace trace) {
        return RocksDbChecks.firstRefusal(trace);
    }

    @Override
    public void excuse(List<Judgement> results, FinishedRun run) {
        new ClientExcuses(run).apply(results);
    }

    @Override
    public List<Judgement> refine(List<Judgement> results, List<Note> notes, FinishedRun run) {
        var missing = new MissingWrites(run);
        var refined = results.stream().map(missing::refine).toList();
        missing.settlingTimeHint(refined).ifPresent(notes::add);
        return refined;
    }

    @Override
    public Map<String, Boolean> exercisedChecks(Trace trace) {
        var exercised =
                new HashMap<>(
                        PreparedPrograms.of(programs.code())
                                .assertions()
                                .satisfiedByCheckName(trace));
        exercised.putAll(TestTemplateCheck.decidedByCheckName(trace));
        return exercised;
    }

    @Override
    public List<Note> substituteNotes(Trace trace) {
        return RocksDbChecks.notes(trace);
    }

    @Override
    public List<Note> clientNotes(FinishedRun run) {
        var notes = new ArrayList<Note>();
        run.tests().forEach(it -> it.note().ifPresent(notes::add));
        TestTemplateCheck.note(run).ifPresent(notes::add);
        UnreadCalls.in(run).forEach(it -> notes.add(it.note()));
        return notes;
    }

    @Override
    public Optional<List<ProgramFinding>> findings(Occurrence kind, FinishedRun run) {
        return kind == Occurrence.UNREACHED_ADDRESS
                ? Optional.of(UnreachedAddresses.in(run))
                : super.findings(kind, run);
    }
}
