package io.faultline.scenario;

import io.faultline.kernel.Outcome;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Changed;
import io.faultline.model.leadership.Fixed;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.FaultSkipped;
import io.faultline.model.observation.Observed.FaultTookEffect;
import io.faultline.model.observation.ProgramObserved;
import io.faultline.model.program.StrayThread;
import io.faultline.model.recovery.RecoverySettings.Starts;
import io.faultline.model.workload.Workload;
import io.faultline.report.Found;
import io.faultline.report.course.Course;
import io.faultline.report.diagnosis.Circumstances;
import io.faultline.report.diagnosis.Diagnosis;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.diagnosis.History;
import io.faultline.report.diagnosis.OfferedLoad;
import io.faultline.report.diagnosis.Outage;
import io.faultline.report.goal.Aftermath;
import io.faultline.report.goal.Goal;
import io.faultline.report.goal.OwnGoal;
import io.faultline.report.impact.Impact;
import io.faultline.report.invariant.Invariant;
import io.faultline.report.invariant.Mandates;
import io.faultline.report.invariant.OwnInvariant;
import io.faultline.report.invariant.Rules;
import io.faultline.report.invariant.history.ClientHistory;
import io.faultline.report.invariant.history.Servers;
import io.faultline.report.metric.Frame;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Measuring;
import io.faultline.report.metric.Metric;
import io.faultline.report.metric.Metrics;
import io.faultline.report.metric.Part;
import io.faultline.report.metric.ProgramMetrics;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.HealedCore;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Occurrence;
import io.faultline.report.verdict.Threshold;
import io.faultline.scenario.Expectations.Promised;
import io.faultline.scenario.check.ActorsAlone;
import io.faultline.scenario.format.Own;
import io.faultline.scenario.judge.BadEnd;
import io.faultline.scenario.judge.FalseStart;
import io.faultline.scenario.judge.FaultTargets;
import io.faultline.scenario.judge.IneffectiveFaults;
import io.faultline.scenario.judge.LaunchNotes;
import io.faultline.scenario.judge.ProgramJudge;
import io.faultline.scenario.judge.ProgressJudge;
import io.faultline.scenario.judge.SubstituteChecks;
import io.faultline.scenario.judge.Unnoticed;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Judges a run by what its scenario expects, and by what every run must keep to.
///
/// @param scenario what was run
/// @param without the positions of the faults that were left out
public record Judge(Scenario scenario, Set<Integer> without) {

    private static final String COMPLETED = "the run was completed";

    public Judge {
        without = Set.copyOf(without);
    }

    /// What a scenario forbids that forbids all that can be found.
    public static final String ANYTHING = "anything";

    private static final String OUTAGE = new Outage().name();

    /// The names that scenarios may use for what this class can judge.
    public static final Vocabulary VOCABULARY =
            new Vocabulary(
                    Invariant.all().stream().map(Invariant::key).collect(Collectors.toSet()),
                    Invariant.promises().stream().map(Invariant::key).collect(Collectors.toSet()),
                    forbidden(),
                    tolerable(),
                    labels(_ -> true),
                    Goal.all().stream().map(Goal::name).collect(Collectors.toSet()),
                    Metric.all().stream().map(Metric::key).collect(Collectors.toSet()),
                    Judge::tags,
                    (measured, condition) -> Threshold.parse(part(measured), condition));

    /// What the names of goals and invariants mean.
    static final Map<String, String> DEFINITIONS =
            Stream.concat(
                            Goal.all().stream().map(it -> Map.entry(it.name(), it.description())),
                            Invariant.all().stream()
                                    .map(it -> Map.entry(it.key(), it.description())))
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private static Set<String> forbidden() {
        var labels = new HashSet<>(labels(diagnosis -> diagnosis.concern().isPresent()));
        labels.add(ANYTHING);
        return labels;
    }

    private static Set<String> tolerable() {
        return Stream.concat(
                        Arrays.stream(Occurrence.values())
                                .filter(Occurrence::isOfPrograms)
                                .map(Occurrence::label),
                        Diagnosis.all().stream().flatMap(Diagnosis::labels))
                .collect(Collectors.toSet());
    }

    private static Set<String> labels(Predicate<Diagnosis> which) {
        return Stream.concat(
                        Arrays.stream(Occurrence.values()).map(Occurrence::label),
                        Diagnosis.all().stream().filter(which).flatMap(Diagnosis::labels))
                .collect(Collectors.toSet());
    }

    private static Metric metric(String name) {
        return Own.isMeant(name) ? Own.named(Metric.class, name) : Metric.named(name);
    }

    /// The metrics that the scenario names and that are no part of this program.
    List<Metric> ownMetrics() {
        return scenario.thresholds().keySet().stream()
                .map(Judge::part)
                .map(Part::metric)
                .filter(metric -> Own.isMeant(metric.key()))
                .distinct()
                .toList();
    }

    /// A metric, or a part of it.
    public static Part part(String measured) {
        return Part.parse(measured, Judge::metric);
    }

    private static Map<String, List<String>> tags(String metric) {
        return Part.allowed(metric(metric));
    }

    /// What has to be known to tell the parts of a run from each other.
    public static Frame frame(Scenario scenario) {
        return new Frame(
                scenario.phases().parts(),
                scenario.topology()::location,
                scenario.programs().isPresent() && scenario.topology().partitions() == 0,
                Optional.empty());
    }

    /// The backing services, and the hosts to which declared clients connect.
    public static Servers servers(Scenario scenario) {
        var named = new HashSet<String>();
        scenario.programs()
                .ifPresent(programs ->
                        programs.hosts().stream()
                                .filter(host -> programs.service(host).isPresent())
                                .forEach(named::add));
        scenario.clients().stream()
                .flatMap(clients -> clients.clients().values().stream())
                .flatMap(client -> client.hosts().stream())
                .forEach(host -> named.add(host.name()));
        return new Servers(named, scenario.clients().isPresent());
    }

    /// Measures a run by every metric, and by those parts of metrics that the scenario names.
    ///
    /// @param course of the run as the controller in charge sees it, which is read afterwards
    /// @param end when the run ended
    Measuring measure(Course course, SimTime end) {
        var measuring = new Measuring(course);
        var frame = frame(scenario).endedAt(end);
        Arrays.stream(Metrics.values())
                .filter(metric -> hasPartitions() || ActorsAlone.isMeasured(metric.key()))
                .forEach(measuring::add);
        if (frame.ofPrograms()) {
            measuring.addCalls(frame);
        }
        ownMetrics().forEach(measuring::add);
        for (var measured : scenario.thresholds().keySet()) {
            var part = part(measured);
            measuring.add(part, frame);
            errorRate(part).ifPresent(rate -> measuring.add(rate, frame));
        }
        return measuring;
    }

    /// For a count of programs' failed calls, the fraction that tells whether any call ended.
    private Optional<Part> errorRate(Part part) {
        return part.metric() == Metrics.REQUESTS_FAILED && frame(scenario).ofPrograms()
                ? Optional.of(new Part(ProgramMetrics.ERROR_RATE, part.tags()))
                : Optional.empty();
    }

    /// What has to be known of a run to diagnose it.
    Circumstances circumstances(Trace trace, Outcome outcome) {
        var bound = StabilisationBound.of(scenario);
        return new Circumstances(
                Rules.of(scenario.protocol()),
                scenario.phases().parts(),
                outcome.clock(),
                HealedCore.of(trace, wouldBeStarted()),
                bound.total(),
                bound.usual(),
                scenario.expect().slo(),
                bound.toString(),
                offered(),
                wouldNotice());
    }

    /// What the faults cost the users, if the system is a model with shards.
    Optional<Impact> impact(History history) {
        return scenario.programs().isPresent()
                ? Optional.empty()
                : history.impact().impact(new FaultTargets(scenario));
    }

    /// What is wrong with a run. An outage is wrong only if there are clients to suffer from it, or
    /// the scenario sets an objective or names it.
    List<Finding> diagnose(History history, Optional<Impact> impact) {
        var expect = scenario.expect();
        boolean countsOutages =
                impact.filter(it -> it.requests() > 0 || !it.slo().equals(Expectations.DEFAULT_SLO))
                                .isPresent()
                        || expect.never().contains(OUTAGE)
                        || expect.sometimes().contains(OUTAGE);
        return Diagnosis.of(history).stream()
                .filter(finding -> countsOutages || !finding.is(OUTAGE))
                .toList();
    }

    /// How much clients ask for.
    private OfferedLoad offered() {
        return scenario.workload()
                .map(asked -> OfferedLoad.of(asked.later(scenario.phases().warmup())))
                .orElse(OfferedLoad.STEADY);
    }

    /// @param history the run, with what [#circumstances] says
    /// @param mandates what [#check] says
    /// @param findings what was diagnosed
    /// @param measurements what [#measure] says
    /// @param failed the thresholds that ended the run, if it was ended early
    List<Judgement> judge(
            Trace trace,
            Outcome outcome,
            History history,
            Mandates mandates,
            List<Finding> findings,
            Map<String, Measurement> measurements,
            List<String> failed,
            ClientHistory clients,
            Optional<ProgressJudge> progress) {
        var judgements = new ArrayList<Judgement>();
        var expect = scenario.expect();
        boolean ranPrograms = trace.has(ProgramObserved.class);
        var falseStart =
                ranPrograms
                        ? FalseStart.in(trace, expect.observed())
                        : Optional.<FalseStart>empty();
        falseStart.map(FalseStart::judgement).ifPresent(judgements::add);
        var tested = falseStart.map(start -> start.exit().time()).orElse(outcome.clock());
        var decided = new HashSet<String>();
        for (var finding : expect.judge(trace, scenario.phases())) {
            if (finding.isSettled(tested)) {
                decided.add(finding.expected());
            }
            judgements.add(
                    new Judgement(
                            finding.expected(),
                            Concern.SAFETY,
                            finding.held() ? Answer.HELD : Answer.VIOLATED,
                            finding.text(),
                            finding.witness()));
        }
        if (expect.never().contains(ANYTHING)) {
            judgements.addAll(anything(mandates, outcome, findings));
        }
        for (var label : expect.never()) {
            if (label.equals(ANYTHING)) {
                continue;
            }
            judgements.add(
                    Diagnosis.named(label)
                            .map(kind -> kind.never(label, findings, history))
                            .orElseGet(() -> never(Occurrence.named(label), trace)));
        }
        for (var label : expect.sometimes()) {
            judgements.add(
                    Diagnosis.named(label)
                            .map(diagnosis -> diagnosis.sometimes(label, findings))
                            .orElseGet(() -> Occurrence.named(label).sometimes(trace)));
        }
        expect.eventually()
                .forEach(goal -> judgements.add(eventually(goal, trace, history.circumstances())));
        thresholds(measurements, judgements);
        invariants(mandates, judgements);
        var asserted =
                scenario.programs().map(it -> it.assertions().judge(trace)).orElse(List.of());
        judgements.addAll(asserted);
        if (ranPrograms || scenario.programs().isPresent()) {
            judgements.addAll(
                    new ProgramJudge(scenario, trace).judge(clients, isComplete(outcome)));
        }
        progress.flatMap(it -> it.judge(isComplete(outcome))).ifPresent(judgements::add);
        judgements.addAll(
                new BadEnd(scenario, measurements).judge(Finding.grave(findings, outcome.clock())));
        effects(trace, outcome, asserted.isEmpty() && isNothingExpected(), judgements);
        falseStart.ifPresent(start ->
                judgements.replaceAll(judgement ->
                        decided.contains(judgement.name()) ? judgement : start.excuse(judgement)));
        judgements.addAll(SubstituteChecks.of(trace));
        scenario.programs().ifPresent(it -> new LaunchNotes(it, trace).addTo(judgements));
        completion(outcome, failed, judgements);
        if (!isComplete(outcome)) {
            decided.addAll(failed);
            judgements.replaceAll(judgement ->
                    decided.contains(judgement.name()) || isDecided(judgement)
                            ? judgement
                            : judgement.undecided(outcome.clock()));
        }
        return judgements;
    }

    /// What needs a controller that has noticed something does not happen in a run that ends before
    /// one could, and that proves nothing.
    private Judgement never(Occurrence occurrence, Trace trace) {
        if (occurrence.isOfPrograms()) {
            return new ProgramJudge(scenario, trace).never(occurrence);
        }
        var judgement = occurrence.never(trace);
        return judgement.answer() == Answer.HELD && occurrence.takesNotice() && isAnybodyLooking()
                ? Unnoticed.in(trace)
                        .map(it -> it.judgement(judgement.name(), scenario.phases().end()))
                        .orElse(judgement)
                : judgement;
    }

    /// Whether nothing that would have followed the early end of a run could have changed an
    /// answer. What was seen has been seen, but what was not might still have come.
    private static boolean isDecided(Judgement judgement) {
        return switch (judgement.concern()) {
            case SAFETY, LIVENESS ->
                    judgement.answer() == Answer.VIOLATED && judgement.witness().isPresent();
            case THRESHOLD -> false;
            case COVERAGE, COMPLETION -> true;
        };
    }

    private Judgement eventually(Eventually expected, Trace trace, Circumstances known) {
        var parts = known.phases();
        var why = new ArrayList<String>();
        if (expected.within().limit().isEmpty()) {
            why.add(known.sum());
        }
        var from = parts.quiet();
        var late = outlasting(trace);
        if (late.isPresent()) {
            from = late.get().time();
            why.add(lasting(late.get()));
        }
        var due = from.plus(expected.within().limit().orElse(known.bound()));
        if (parts.verifies() && parts.verify().isBefore(due)) {
            due = parts.verify();
            why.add("the start of the verify phase");
        }
        var core = known.core();
        if (!scenario.protocol().quorum().holds(core.size(), core.total()) && !core.isWhole()) {
            return new Judgement(
                    "eventually " + expected.goal(),
                    Concern.LIVENESS,
                    Answer.INCONCLUSIVE,
                    "the remaining shards do not form a quorum, so the goal is not checked: "
                            + core);
        }
        return goal(expected.goal())
                .judge(
                        trace,
                        new Aftermath(core, from, known.end(), known.offered()),
                        due,
                        String.join("; ", why));
    }

    private static Goal goal(String name) {
        return Own.isMeant(name) ? Own.named(OwnGoal.class, name) : Goal.named(name);
    }

    /// Whether a node that is down would be started by a recovery, an operator or who checks it.
    private boolean wouldBeStarted() {
        return scenario.protocol().healthChecks().isPresent()
                || isAnybodyLooking()
                        && (scenario.protocol().recovery().starts() != Starts.NOTHING
                                || !scenario.script().isEmpty());
    }

    /// Whether the system would notice that a node is down.
    private boolean isAnybodyLooking() {
        var protocol = scenario.protocol();
        return protocol.detector().isPresent()
                || protocol.barrier().isPresent()
                || protocol.ghosts().isPresent()
                || !scenario.script().isEmpty();
    }

    /// Whether anything in the system notices that a node is down, be it only to choose another
    /// leader.
    private boolean wouldNotice() {
        var protocol = scenario.protocol();
        return isAnybodyLooking()
                || !(protocol.leadership() instanceof Fixed)
                || protocol.members().isPresent()
                || protocol.healthChecks().isPresent()
                || protocol.peers().isPresent()
                || protocol.lockstep().isPresent()
                || !protocol.actors().isEmpty();
    }

    /// The end of the last fault, if that was after the end of chaos.
    private Optional<Trace.Entry> outlasting(Trace trace) {
        var chaosEnds = scenario.phases().parts().quiet();
        Trace.Entry last = null;
        for (var entry : trace.only(FaultHealed.class)) {
            last = entry.time().isAfter(chaosEnds) ? entry : last;
        }
        return Optional.ofNullable(last);
    }

    private static String lasting(Trace.Entry healed) {
        return "fault %s lasted until %s, after the end of chaos"
                .formatted(((FaultHealed) healed.what()).fault(), healed.time());
    }

    private void thresholds(Map<String, Measurement> measurements, List<Judgement> judgements) {
        scenario.thresholds()
                .forEach((measured, conditions) -> {
                    var part = part(measured);
                    // That no call failed proves nothing if there were no calls.
                    var measurement =
                            errorRate(part)
                                    .map(rate -> measurements.get(rate.name()))
                                    .filter(Measurement::isEmpty)
                                    .orElse(measurements.get(part.name()));
                    for (var condition : conditions) {
                        judgements.add(
                                Threshold.parse(part, condition.threshold()).judge(measurement));
                    }
                });
    }

    private Rules rules() {
        var rules = Rules.of(scenario.protocol());
        return scenario.workload()
                .flatMap(Workload::clients)
                .map(clients -> rules.withPatience(clients.patience()))
                .orElse(rules);
    }

    /// Checks a run for all invariants that matter to what is said of it.
    ///
    /// @param course of the run as the controller in charge sees it, which is read afterwards
    Mandates check(Course course) {
        var expect = scenario.expect();
        var named =
                Stream.of(expect.always(), expect.breaks(), expect.tolerates())
                        .flatMap(List::stream)
                        .collect(Collectors.toSet());
        var those = new ArrayList<Invariant>();
        for (var invariant : Invariant.all()) {
            if (invariant.isImplied() || named.contains(invariant.key())) {
                those.add(invariant);
            }
        }
        those.addAll(own(named));
        return Mandates.watch(course, rules(), those);
    }

    /// Those that the scenario names, and those that do not hold, one by one; the others together.
    private void invariants(Mandates mandates, List<Judgement> judgements) {
        var expect = scenario.expect();
        int others = 0;
        for (var invariant : Invariant.all()) {
            var name = invariant.key();
            if (expect.breaks().contains(name)) {
                judgements.add(invariant.judgeBroken(mandates));
            } else if (expect.tolerates().contains(name)) {
                judgements.add(invariant.judgeTolerated(mandates));
            } else if (isAskedFor(invariant)) {
                if (expect.always().contains(name) || !mandates.hold(invariant)) {
                    judgements.add(invariant.judge(mandates));
                } else {
                    others++;
                }
            }
        }
        own(expect.always()).forEach(kept -> judgements.add(kept.judge(mandates)));
        own(expect.breaks()).forEach(kept -> judgements.add(kept.judgeBroken(mandates)));
        own(expect.tolerates()).forEach(kept -> judgements.add(kept.judgeTolerated(mandates)));
        if (others > 0 && hasPartitions()) {
            judgements.add(
                    new Judgement(
                            "invariants",
                            Concern.SAFETY,
                            Answer.HELD,
                            others
                                    + (expect.promises() == Promised.ALL
                                            ? " other invariants"
                                            : " built-in invariants")
                                    + " held"));
        }
    }

    /// Whether a run has to keep to it: to every law, and to the promises that its scenario asks
    /// for.
    private boolean isAskedFor(Invariant invariant) {
        var expect = scenario.expect();
        return expect.always().contains(invariant.key())
                || invariant.isImplied()
                        && (invariant.isLaw() || expect.promises() == Promised.ALL);
    }

    /// What went wrong without the scenario saying anything of it, the worst first.
    ///
    /// @param mandates what [#check] says
    /// @param findings what was diagnosed
    List<Found> found(
            Mandates mandates,
            Outcome outcome,
            List<Finding> findings,
            Optional<ProgressJudge> progress) {
        var found = new ArrayList<>(notNamed(mandates, outcome, findings));
        progress.flatMap(ProgressJudge::found).ifPresent(found::add);
        return scenario.expect().never().contains(ANYTHING)
                ? found.stream().filter(it -> it.forbidden().isEmpty()).toList()
                : List.copyOf(found);
    }

    /// Judges a run in which nothing may be found that the scenario does not accept.
    private List<Judgement> anything(Mandates mandates, Outcome outcome, List<Finding> findings) {
        var all =
                notNamed(mandates, outcome, findings).stream()
                        .flatMap(it -> it.forbidden().stream())
                        .toList();
        // An outage is the symptom of whatever else was found, and that names the failure.
        var causes = all.stream().filter(it -> !it.name().equals("never " + OUTAGE)).toList();
        var found = causes.isEmpty() ? all : causes;
        return found.isEmpty()
                ? List.of(
                        new Judgement(
                                "never " + ANYTHING,
                                Concern.SAFETY,
                                Answer.HELD,
                                "nothing was found"))
                : found;
    }

    private List<Found> notNamed(Mandates mandates, Outcome outcome, List<Finding> findings) {
        var breaches = new ArrayList<Found>();
        for (var promise : Invariant.promises()) {
            if (promise.isImplied()
                    && !isAskedFor(promise)
                    && !isNamed(promise)
                    && !mandates.hold(promise)) {
                var judgement = promise.judge(mandates);
                breaches.add(
                        Found.of(
                                promise.key(),
                                promise.harm().orElseThrow(),
                                judgement,
                                mandates.trace()));
            }
        }
        new ProgramJudge(scenario, mandates.trace()).uncaught().ifPresent(breaches::add);
        return Found.of(findings, this::isNamed, breaches, outcome.clock());
    }

    private boolean isNamed(Invariant promise) {
        var expect = scenario.expect();
        return Stream.of(expect.breaks(), expect.tolerates())
                .anyMatch(names -> names.contains(promise.key()));
    }

    private boolean isNamed(Finding finding) {
        var expect = scenario.expect();
        return Stream.of(expect.never(), expect.sometimes(), expect.tolerates())
                .flatMap(List::stream)
                .anyMatch(finding::is);
    }

    private static List<OwnInvariant> own(Collection<String> names) {
        return names.stream()
                .filter(Own::isMeant)
                .map(name -> Own.named(OwnInvariant.class, name))
                .toList();
    }

    /// A run in which nothing happened that was planned has proved nothing.
    private void effects(
            Trace trace, Outcome outcome, boolean isNothingExpected, List<Judgement> judgements) {
        int planned = scenario.faults().size() - without.size();
        if (!hasPartitions() && isNothingExpected) {
            judgements.add(
                    new Judgement(
                            "something is expected of the "
                                    + (scenario.programs().isPresent() ? "programs" : "actors"),
                            Concern.COVERAGE,
                            Answer.INCONCLUSIVE,
                            "there are no expectations; add a custom invariant, goal or observation"
                                    + " under expect"));
        }
        trace.all(StrayThread.class)
                .findFirst()
                .ifPresent(stray ->
                        judgements.add(
                                new Judgement(
                                        "all threads are part of the run",
                                        Concern.COVERAGE,
                                        Answer.INCONCLUSIVE,
                                        stray.place()
                                                + " starts a thread outside the simulation, which"
                                                + " cannot be observed; write the actor as a"
                                                + " Program")));
        if (planned > 0) {
            long taken =
                    trace.all(FaultTookEffect.class).map(FaultTookEffect::fault).distinct().count();
            judgements.add(
                    new Judgement(
                            "faults took effect",
                            Concern.COVERAGE,
                            taken > 0 ? Answer.HELD : Answer.INCONCLUSIVE,
                            taken
                                    + " of "
                                    + planned
                                    + howOften(trace)
                                    + outlasting(trace)
                                            .map(healed -> "; " + lasting(healed))
                                            .orElse("")
                                    + (taken < planned && isComplete(outcome)
                                            ? new IneffectiveFaults(scenario, without, trace)
                                                    .reasons()
                                            : "")));
        } else if (scenario.script().isEmpty() && isNothingExpected) {
            judgements.add(
                    new Judgement(
                            "something was put to the test",
                            Concern.COVERAGE,
                            Answer.INCONCLUSIVE,
                            "the scenario has no faults, script or expectations, so the run tests"
                                    + " nothing"));
        }
    }

    /// As in `, 17 of 20 times, 2 skipped by the budget`, so far as there is something to say.
    private static String howOften(Trace trace) {
        long struck = trace.all(FaultInjected.class).count();
        long skipped = trace.all(FaultSkipped.class).count();
        boolean again = trace.all(FaultInjected.class).anyMatch(fault -> fault.occurrence() > 1);
        return (again
                        ? ", "
                                + trace.all(FaultTookEffect.class).count()
                                + " of "
                                + Quantity.count(struck, "time")
                        : "")
                + (skipped > 0 ? ", " + skipped + " skipped by the budget" : "");
    }

    private boolean hasPartitions() {
        return scenario.topology().partitions() > 0;
    }

    private boolean isNothingExpected() {
        return scenario.expect().isEmpty() && scenario.thresholds().isEmpty();
    }

    private boolean isComplete(Outcome outcome) {
        return !outcome.clock().isBefore(scenario.phases().end());
    }

    /// Puts the reason for an early end first, where it becomes the headline of the summary.
    static void explainEarlyEnd(List<Judgement> judgements, String reason) {
        for (var check : List.copyOf(judgements)) {
            if (check.name().equals(COMPLETED) && check.witness().isEmpty()) {
                judgements.remove(check);
                judgements.addFirst(Changed.in(check, "finding", reason));
            }
        }
    }

    private void completion(Outcome outcome, List<String> failed, List<Judgement> judgements) {
        if (!isComplete(outcome)) {
            judgements.add(
                    new Judgement(
                            COMPLETED,
                            Concern.COMPLETION,
                            Answer.INCONCLUSIVE,
                            !failed.isEmpty()
                                    ? "aborted at %s because a threshold failed: %s"
                                            .formatted(outcome.clock(), String.join(", ", failed))
                                    : outcome.ending() == Outcome.Ending.BUDGET
                                            ? "the limit of "
                                                    + Quantity.count(
                                                            scenario.limits().events(), "event")
                                                    + " was reached at "
                                                    + outcome.clock()
                                            : "the run ended at " + outcome.clock()));
        }
    }
}
