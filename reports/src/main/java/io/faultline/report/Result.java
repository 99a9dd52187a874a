package io.faultline.report;

import io.faultline.kernel.Outcome;
import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.model.RecordCopier;
import io.faultline.model.assembly.ModelSettings;
import io.faultline.model.cluster.Location;
import io.faultline.model.cluster.NetworkPartitionState;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.fault.Roles;
import io.faultline.model.history.DiskLoss;
import io.faultline.model.observation.EntityObserved.BeliefChanged;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.belief.BeliefHistory;
import io.faultline.report.course.Authority;
import io.faultline.report.diagnosis.Diagnosis;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.diagnosis.Outage;
import io.faultline.report.impact.Impact;
import io.faultline.report.invariant.history.ClientHistory;
import io.faultline.report.mechanism.Mechanism;
import io.faultline.report.mechanism.Mechanisms;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Metric;
import io.faultline.report.metric.Metrics;
import io.faultline.report.metric.Samples;
import io.faultline.report.program.Evidence;
import io.faultline.report.program.HangDumps;
import io.faultline.report.program.LastingOutage;
import io.faultline.report.program.LogDifference;
import io.faultline.report.program.LogProfile;
import io.faultline.report.program.PassingRuns;
import io.faultline.report.program.ProgramRun;
import io.faultline.report.sequence.EntityDetails;
import io.faultline.report.sequence.MessageSequence;
import io.faultline.report.timeline.Culprits;
import io.faultline.report.timeline.Phases;
import io.faultline.report.timeline.RunTimeline;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Severity;
import io.faultline.report.verdict.Verdict;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// All that is known of a run when it is over: what reports are made of. Nothing in it depends on
/// when or where the run took place, so equal results make equal files.
///
/// @param scenario the name of the scenario
/// @param seed the source of all chance in the run
/// @param fingerprint the fingerprint of the trace
/// @param outcome how the run ended
/// @param phases the parts of the run
/// @param trace everything that was observed
/// @param measurements what the metrics found, by name
/// @param own metrics that are no part of this program and were measured beside the others
/// @param findings what is wrong with the run, whether or not the scenario expects otherwise
/// @param found what went wrong without the scenario saying anything of it, the worst first
/// @param verdict what became of the expectations
/// @param definitions what the names of expectations mean, as far as they are defined
/// @param places where the partitions were, in order of rank, as far as is known
/// @param partings how the network was cut, as far as is known
/// @param replay the command that repeats the run
/// @param version the version of the product
/// @param impact what the faults cost the users; empty unless the system is a model with shards
/// @param roles the roles of programs that the scenario defines
/// @param diskLosses what each power failure discarded from the disk of a program
/// @param dumps the thread dumps of programs that may hang
/// @param clientHistory the calls of its clients
/// @param timeline its hosts and faults
/// @param lastingOutages the clients whose calls still fail at the deadline
/// @param passingRuns those of its search, if any, by which its log lines are ranked
/// @param entityDetails present for entities and custom actors
/// @param modelSettings present if the system is a model with shards
/// @param mechanisms why its failures came about
/// @param overruling the [conclusion][#conclusion], if the verdict does not decide it
public record Result(
        String scenario,
        long seed,
        String fingerprint,
        Outcome outcome,
        Phases phases,
        Trace trace,
        SequencedMap<String, Measurement> measurements,
        List<Metric> own,
        List<Finding> findings,
        List<UnexpectedFinding> found,
        Verdict verdict,
        Map<String, String> definitions,
        SequencedMap<PartitionId, Location> places,
        List<NetworkPartitionState> partings,
        String replay,
        String version,
        Optional<Impact> impact,
        Optional<Roles> roles,
        List<DiskLoss> diskLosses,
        HangDumps dumps,
        ClientHistory clientHistory,
        RunTimeline timeline,
        List<LastingOutage> lastingOutages,
        PassingRuns passingRuns,
        Optional<EntityDetails> entityDetails,
        Optional<ModelSettings> modelSettings,
        Mechanisms mechanisms,
        Optional<Conclusion> overruling) {

    public Result {
        places = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(places));
        partings = List.copyOf(partings);
        diskLosses = List.copyOf(diskLosses);
        definitions = Map.copyOf(definitions); // looked up, never iterated
        own = List.copyOf(own);
        findings = List.copyOf(findings);
        found = List.copyOf(found);
        measurements = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(measurements));
    }

    /// Whether the system has partitions; if it has not, nothing is measured of them.
    public boolean hasPartitions() {
        return measurements.containsKey(Metrics.UNAVAILABILITY.key());
    }

    /// The run, if it consists of programs and has no shards.
    public Optional<ProgramRun> programs() {
        return !timeline.hosts().isEmpty() && !hasPartitions()
                ? Optional.of(
                        new ProgramRun(
                                trace,
                                clientHistory,
                                outcome.clock(),
                                timeline,
                                lastingOutages,
                                roles,
                                diskLosses,
                                dumps,
                                passingRuns))
                : Optional.empty();
    }

    /// The evidence for the failed checks of a run of programs, safety first; empty for a model.
    public List<Evidence> evidence() {
        var evidence =
                new ArrayList<>(programs().map(run -> run.evidence(verdict)).orElse(List.of()));
        if (!evidence.isEmpty()) {
            var first = evidence.getFirst();
            var sequence = messageSequence();
            var causes =
                    statementsBehind(first)
                            .or(() -> sequence.flatMap(MessageSequence::directCauses))
                            .or(first::causes);
            evidence.set(
                    0,
                    RecordCopier.in(
                            first,
                            "causes",
                            causes,
                            "progress",
                            sequence.flatMap(MessageSequence::lastProgress),
                            "cycle",
                            sequence.flatMap(MessageSequence::cycle)));
        }
        return List.copyOf(evidence);
    }

    /// Empty unless the check forbids a diagnosis that rests on the beliefs of entities.
    private Optional<Evidence.Lines> statementsBehind(Evidence evidence) {
        for (var check : verdict.judgements()) {
            if (check.is(CheckKind.NEVER) && check.name().equals(evidence.check())) {
                return Diagnosis.first(check.check().key(), findings)
                        .flatMap(new BeliefEvidence(trace, new BeliefHistory(trace, timeline))::of);
            }
        }
        return Optional.empty();
    }

    /// The messages that led to the first violation; empty without entities or custom actors.
    public Optional<MessageSequence> messageSequence() {
        return entityDetails
                .filter(_ -> trace.size() > 0)
                .map(it ->
                        new MessageSequence(
                                it,
                                verdict,
                                clientHistory,
                                mechanism().filter(found -> !found.entries().isEmpty())));
    }

    /// The same result without the violations of other checks, so that all it says is about one.
    public Result narrowedTo(String check) {
        var kept =
                verdict.judgements().stream()
                        .filter(it -> it.answer() != Answer.VIOLATED || it.name().equals(check))
                        .toList();
        return RecordCopier.in(this, "verdict", verdict.with(kept, verdict.notes()));
    }

    /// The same result, whose evidence uses the passing runs of a search.
    public Result comparedWith(PassingRuns passing) {
        return RecordCopier.in(this, "passingRuns", passing);
    }

    /// What a search keeps of the log; empty for a model.
    public Optional<LogProfile> logProfile() {
        return programs().map(run -> run.logProfile(verdict));
    }

    /// The log lines that are missing from the same run without a fault; empty for a model.
    ///
    /// @param fault the position of a fault that began in this run
    public Optional<LogDifference> linesOnlyWith(int fault, Result without) {
        return programs()
                .flatMap(run ->
                        without.programs().map(other -> LogDifference.of(fault, run, other)));
    }

    /// The trace as the controller in charge sees the run.
    public Trace reading() {
        return Authority.inCharge(trace);
    }

    /// Whose beliefs and decisions the measurements, findings and figures show, for people; nothing
    /// if only one controller judges in the run.
    public Optional<String> authority() {
        return Authority.shownIn(reading());
    }

    /// The metric of that name, or of which a part has that name.
    public Metric metric(String name) {
        int brace = name.indexOf('{');
        var whole = brace < 0 ? name : name.substring(0, brace);
        return own.stream()
                .filter(metric -> metric.key().equals(whole))
                .findFirst()
                .orElseGet(() -> Metric.named(whole));
    }

    /// The latencies that were measured, empty ones included, in the order of the catalogue.
    public SequencedMap<String, Samples> latencies() {
        var latencies = new LinkedHashMap<String, Samples>();
        var metrics = Stream.concat(Metric.all().stream(), own.stream()).toList();
        for (var metric : metrics) {
            if (measurements.get(metric.key()) instanceof Samples samples) {
                latencies.put(metric.key(), samples);
            }
        }
        return latencies;
    }

    /// What was asked for and failed, or else what was left open: the gravest, and the first of
    /// those.
    public Optional<Judgement> reason() {
        return verdict.byUrgency().stream()
                .findFirst()
                .filter(judgement -> judgement.answer() != Answer.HELD);
    }

    /// The worst that went wrong until then, unless the reason says it itself; in a run that held,
    /// the worst of all. Wrong data is no reason for slowness or silence.
    public Optional<UnexpectedFinding> behind() {
        if (reason().isEmpty()) {
            return found.stream().findFirst();
        }
        return reason().filter(judgement -> !judgement.is(CheckKind.NEVER))
                .flatMap(judgement -> {
                    var until =
                            judgement.witness().isPresent()
                                    ? trace.get(judgement.witness().getAsInt()).time()
                                    : outcome.clock();
                    boolean isData = judgement.concern() == Concern.SAFETY;
                    return found.stream()
                            .filter(it -> !it.from().isAfter(until))
                            .min(Comparator.comparing(it -> !isData && it.harm() == Severity.DATA));
                });
    }

    /// Why the failure that the headline names came about, or else a failure behind the violated
    /// check. Empty if the run does not tell.
    public Optional<Mechanism> mechanism() {
        if (conclusion().reason().isPresent()) {
            return Optional.empty();
        }
        var grave = Finding.grave(findings, outcome.clock());
        var violated = reason().filter(it -> it.answer() == Answer.VIOLATED);
        if (violated.isEmpty()) {
            return grave.stream().findFirst().flatMap(this::mechanism);
        }
        var check = violated.get();
        var named =
                check.is(CheckKind.NEVER)
                        ? Diagnosis.first(check.check().key(), findings)
                        : Optional.<Finding>empty();
        if (named.filter(Mechanisms::covers).isPresent()) {
            return mechanism(named.get());
        }
        return named.flatMap(this::mechanism)
                .or(() ->
                        Stream.concat(grave.stream(), findings.stream())
                                .filter(it -> Mechanisms.covers(it) && isBehind(it, check))
                                .findFirst()
                                .flatMap(this::mechanism))
                .or(() -> mechanisms.of(check, findings))
                .or(() -> behindObservation(check));
    }

    /// The hosts or shards that its mechanism and its violated check name.
    public Culprits culprits() {
        var names = new LinkedHashSet<String>();
        mechanism().ifPresent(it -> names.addAll(it.hosts()));
        reason().ifPresent(check -> {
            names.addAll(check.hosts());
            check.witness()
                    .ifPresent(it ->
                            names.add(
                                    switch (trace.get(it).what()) {
                                        case StatusChanged change -> change.partition().toString();
                                        case BeliefChanged belief -> belief.peer();
                                        default -> trace.get(it).actor();
                                    }));
        });
        return new Culprits(
                names.stream().limit(Culprits.MAX_NAMES).toList(), mechanisms.busyPeriods());
    }

    /// A missing observation has no time, so only the single failure of a run can explain it. An
    /// outage is a symptom.
    private Optional<Mechanism> behindObservation(Judgement check) {
        var failures =
                findings.stream()
                        .filter(it -> it.isCertain() && !it.is(new Outage().name()))
                        .toList();
        return check.is(CheckKind.OBSERVATION) && failures.size() == 1
                ? mechanism(failures.getFirst())
                : Optional.empty();
    }

    /// Why one of its findings came about, whether or not a check forbids it.
    public Optional<Mechanism> mechanism(Finding finding) {
        return mechanisms.of(finding, findings);
    }

    /// A failure of liveness explains no violation of safety, unless both are the same event. But
    /// it does explain a forbidden event, such as a lost quorum, that occurs while it lasts.
    private boolean isBehind(Finding finding, Judgement check) {
        if (!finding.isCertain()) {
            return false;
        }
        boolean isOfEvent =
                check.is(CheckKind.NEVER) && Diagnosis.named(check.check().key()).isEmpty();
        if (check.concern() == Concern.SAFETY && !isOfEvent) {
            return check.witness().equals(OptionalInt.of(finding.witness()));
        }
        if (check.witness().isEmpty()) {
            return finding.to().equals(outcome.clock())
                    || behind().filter(it -> it.witness() == finding.witness()).isPresent();
        }
        var time = trace.get(check.witness().getAsInt()).time();
        return !finding.from().isAfter(time) && !finding.to().isBefore(time);
    }

    /// How the run ended: by its verdict, unless an error, an interrupt or an option overrules it.
    public Conclusion conclusion() {
        return overruling.orElseGet(() -> Conclusion.of(verdict));
    }

    public Result concludedAs(Conclusion other) {
        return RecordCopier.in(this, "overruling", Optional.of(other));
    }

    /// The name of an exit code's meaning, as in `violated (safety, threshold)`.
    String answerInWords() {
        if (overruling.isPresent()) {
            return overruling.get().status().word();
        }
        var answer = Kind.name(verdict.answer());
        var concerns = verdict.violated().map(Kind::name).toList();
        return concerns.isEmpty() ? answer : answer + " (" + String.join(", ", concerns) + ")";
    }

    /// The parts of latencies that were measured, empty ones included, by the names of the metrics
    /// and by their tags.
    public SequencedMap<String, SequencedMap<String, Samples>> parts() {
        var parts = new LinkedHashMap<String, SequencedMap<String, Samples>>();
        measurements.forEach((name, measurement) -> {
            int brace = name.indexOf('{');
            if (brace >= 0 && measurement instanceof Samples samples) {
                parts.computeIfAbsent(name.substring(0, brace), _ -> new LinkedHashMap<>())
                        .put(name.substring(brace + 1, name.length() - 1), samples);
            }
        });
        return parts;
    }
}
