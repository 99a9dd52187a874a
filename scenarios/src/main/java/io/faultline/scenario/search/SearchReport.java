package io.faultline.scenario.search;

import io.faultline.model.Kind;
import io.faultline.model.RecordCopier;
import io.faultline.model.effect.Difference;
import io.faultline.report.Conclusion;
import io.faultline.report.JsonResult;
import io.faultline.report.diagnosis.Diagnosis;
import io.faultline.report.invariant.Invariant;
import io.faultline.report.json.JsonObject;
import io.faultline.report.text.Quantity;
import io.faultline.report.text.ShellWords;
import io.faultline.report.verdict.Occurrence;
import io.faultline.report.verdict.Severity;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.campaign.BaselineFailure;
import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.Confidence;
import io.faultline.scenario.campaign.Guidance;
import io.faultline.scenario.campaign.LatencyLog;
import io.faultline.scenario.campaign.OutsideEvents;
import io.faultline.scenario.campaign.RunLog;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.campaign.Signature;
import io.faultline.scenario.definition.ComparedEffects;
import io.faultline.scenario.judge.ServerVersion;
import io.faultline.scenario.judge.SystemJudge;
import io.faultline.scenario.shrink.ShrinkReport;
import io.faultline.scenario.swarm.Swarm;
import io.faultline.scenario.swarm.SwarmTargets;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The results of a seed search, rendered as terminal text and as `summary.json`. Contains no
/// wall-clock time, so identical searches produce identical reports.
///
/// @param plan the parameters of the search
/// @param summary the aggregated results
/// @param news the new findings, in the order in which runs are counted
/// @param ending why the search ended
/// @param version the Faultline version
/// @param shrunk the shrunk first failure of each signature, if shrinking was requested
/// @param failingSeeds the seeds of each signature
/// @param baseline the failure of a run without faults, if any
/// @param guided present for a guided search
/// @param causes the likely cause according to the logs, by group name, for some groups
/// @param allowsVacuous whether runs that did not exercise a check are accepted
/// @param outsideEvents what happened outside the runs
/// @param uncounted the [UncountedFailures]
public record SearchReport(
        Search.Plan plan,
        SearchSummary summary,
        List<SearchDiscovery> news,
        Campaign.Ending ending,
        String version,
        SortedMap<String, ShrinkReport> shrunk,
        SortedMap<String, Seeds> failingSeeds,
        Optional<BaselineFailure> baseline,
        Optional<GuidedResults> guided,
        SortedMap<String, Cause> causes,
        boolean allowsVacuous,
        OutsideEvents outsideEvents,
        List<RunRecord> uncounted) {

    /// Incremented when a change to the JSON could break a reader.
    public static final int SCHEMA_VERSION = 1;

    static final String SHRUNK_DIRECTORY = "shrunk";

    private static final int MAX_FINDING_LENGTH = 100;
    private static final int MAX_FAULTS_SHOWN = 8;
    private static final int MAX_SEED_RANGES = 20;

    /// The message for a search in which the seed makes no difference.
    public static final String IDENTICAL_RUNS_MESSAGE =
            "all seeds produced an identical run, so they count as one: nothing in the scenario is"
                    + " random; add randomness with topology.startJitter=0ms..500ms";

    /// A single seed above this is not suspected of being a mistaken seed count.
    private static final long MAX_PLAUSIBLE_SEED_COUNT = 1_000_000_000;

    /// A group of failures. If a signature has several, their names are numbered.
    ///
    /// @param line empty for the failures that fit no other group of the signature
    public record Cause(String signature, Optional<CommonLine> line) {}

    public SearchReport {
        causes = Collections.unmodifiableSortedMap(new TreeMap<>(causes));
        news = List.copyOf(news);
        shrunk = Collections.unmodifiableSortedMap(new TreeMap<>(shrunk));
        failingSeeds = Collections.unmodifiableSortedMap(new TreeMap<>(failingSeeds));
    }

    /// A report without shrunk scenarios.
    public SearchReport(Search search, Campaign.Ending ending, String version) {
        this(search, ending, version, GroupedSummary.of(search));
    }

    private SearchReport(
            Search search, Campaign.Ending ending, String version, GroupedSummary grouping) {
        this(
                search.plan(),
                grouping.summary(),
                search.discoveries(),
                search.isUntestable() ? Campaign.Ending.BASELINE : ending,
                version,
                new TreeMap<>(),
                grouping.seedsByGroup(),
                search.baselineFailure(),
                search.guidedResults(),
                grouping.causesByGroup(),
                false,
                OutsideEvents.NONE,
                List.of());
    }

    /// The same results, with everything else that decides the conclusion.
    public SearchReport concludedWith(boolean allowVacuous, OutsideEvents others) {
        return RecordCopier.in(this, "allowsVacuous", allowVacuous, "outsideEvents", others);
    }

    /// The same results, with the failures that were seen but not counted.
    ///
    /// @param unconfirmed the failures of the tasks that were interrupted
    public SearchReport withUncounted(RunLog log, List<RunRecord> unconfirmed) {
        return RecordCopier.in(this, "uncounted", UncountedFailures.of(this, log, unconfirmed));
    }

    Conclusion conclusion() {
        return new SearchConclusion(this).decide();
    }

    public int exitCode() {
        return conclusion().exitCode();
    }

    /// Whether a run lost, repeated or corrupted data without failing a check.
    boolean hasFindingsAboutData() {
        return summary.found().keySet().stream().anyMatch(it -> severityOf(it) == Severity.DATA);
    }

    boolean isViolatedWithoutFaults() {
        return baseline.filter(BaselineFailure::isViolation).isPresent();
    }

    /// Whether a seed has failed, or a run without faults has violated a check.
    public boolean hasFailures() {
        return summary.failureCount() > 0 || !uncounted.isEmpty() || isViolatedWithoutFaults();
    }

    /// The seeds of a signature in `--seeds` syntax, truncated if there are many.
    String formatSeeds(String signature) {
        var all = failingSeeds.get(signature);
        if (all.ranges().size() <= MAX_SEED_RANGES) {
            return all.toString();
        }
        return new Seeds(all.ranges().subList(0, MAX_SEED_RANGES), 1, 1)
                + " … (all in summary.json)";
    }

    /// The seed of the first failure of each signature, most severe first. Omits runs that cannot
    /// be shrunk: inconclusive runs, nondeterministic runs, and runs that left no result.
    public SequencedMap<String, Long> firstFailingSeeds() {
        var seeds = new LinkedHashMap<String, Long>();
        failureGroups().stream()
                .filter(group ->
                        !List.of(2, RunRecord.NOT_REPEATABLE).contains(group.getValue().exitCode()))
                .filter(group -> !group.getValue().fingerprint().equals(RunRecord.NOTHING))
                .forEach(group -> seeds.put(group.getKey(), group.getValue().seed()));
        return seeds;
    }

    /// The directory of a group's shrunk failure, relative to the search's directory.
    static String shrunkDirectory(SearchSummary.Group group) {
        return SHRUNK_DIRECTORY
                + "/seed-"
                + group.seed()
                + (group.place() > 1 ? "-" + group.place() : "");
    }

    /// The 95 % confidence interval for the fraction of seeds that fail. Empty if the sample is
    /// biased (the search was guided, or stopped because of its findings), no run was conclusive,
    /// or all runs were identical.
    public Optional<Confidence> failureProbability() {
        long conclusive = summary.runCount() - summary.runCount(2);
        boolean unbiased =
                guided.isEmpty()
                        && ending != Campaign.Ending.FAILURES
                        && ending != Campaign.Ending.STABLE;
        return unbiased && conclusive > 0 && !summary.areRunsIdentical()
                ? Optional.of(Confidence.ofShare(summary.failureCount(), conclusive))
                : Optional.empty();
    }

    /// For each fault kind, the recovery phases during which it was never active. Ignores kinds
    /// that the scenario neither lists nor generates.
    public SortedMap<String, List<String>> uncoveredPhasesByFault() {
        if (plan.scenario().topology().partitions() == 0) {
            return new TreeMap<>(); // nothing is recovered
        }
        var kinds = new TreeSet<>(summary.coverage().runs().keySet());
        var swarm = plan.scenario().swarm();
        if (swarm.filter(Swarm::replace).isEmpty()) {
            plan.scenario().faults().forEach(planned -> kinds.add(Kind.name(planned.fault())));
        }
        swarm.filter(draws -> draws.faults() > 0)
                .ifPresent(draws -> kinds.addAll(draws.permitted()));
        return summary.coverage().missing(kinds);
    }

    /// The kinds of fault that the swarm of programs may generate or leaves out by default, and
    /// that took effect in no run.
    List<String> unexercisedFaultKinds() {
        return SwarmTargets.of(plan.scenario()).filter(_ -> summary.runCount() > 0).stream()
                .flatMap(it -> it.relevantKinds().stream())
                .filter(kind -> !summary.coverage().runs().containsKey(kind))
                .toList();
    }

    List<ServerVersion> servers() {
        return SystemJudge.of(plan.scenario()).servers();
    }

    List<String> composeNotes() {
        return SystemJudge.of(plan.scenario()).composeNotes();
    }

    /// The failure groups, ordered by severity and then by size.
    List<Map.Entry<String, SearchSummary.Group>> failureGroups() {
        return summary.groups().entrySet().stream()
                .sorted(
                        Comparator.<Map.Entry<String, SearchSummary.Group>>comparingInt(
                                        group -> RunRecord.gravity(group.getValue().exitCode()))
                                .thenComparing(group -> -group.getValue().count())
                                .thenComparing(group -> group.getValue().place())
                                .thenComparing(Map.Entry::getKey))
                .toList();
    }

    /// The findings that did not fail a run, ordered by severity for users and then by frequency.
    List<Map.Entry<String, SearchSummary.Seen>> unexpectedFindings() {
        return summary.found().entrySet().stream()
                .sorted(
                        Comparator.<Map.Entry<String, SearchSummary.Seen>, Severity>comparing(
                                        seen -> severityOf(seen.getKey()))
                                .thenComparing(seen -> -seen.getValue().count())
                                .thenComparing(Map.Entry::getKey))
                .toList();
    }

    /// The kinds of hint, the most frequent first.
    List<SearchSummary.SeenHint> hints() {
        return summary.hints().values().stream()
                .sorted(Comparator.comparing(it -> -it.count()))
                .toList();
    }

    /// Whether the search has passed, although no run could have shown that it has not recovered.
    boolean isSafetyOnly() {
        return conclusion().hasPassed()
                && summary.safetyOnly() > 0
                && summary.safetyOnly() == summary.runCount(0);
    }

    /// The shrunk scenario of a group, relative to the directory of the search.
    public static String file(SearchSummary.Group group) {
        return shrunkDirectory(group) + "/shrunk.yaml";
    }

    /// The command that reproduces a reported run.
    public String replayCommand(long seed) {
        return plan.replay()
                + guided.map(it -> Guidance.arguments(it.settings().get(seed)))
                        .orElse(" --seed " + seed);
    }

    /// The line that explains how to reproduce a run that is not clean.
    private String reproductionHint(long seed, Optional<Path> directory) {
        if (guided.isEmpty()) {
            return "reproduce: " + replayCommand(seed);
        }
        var file = GuidedScenarios.file(seed);
        return directory
                .map(it ->
                        "reproduce: ./faultline run "
                                + ShellWords.quoted(it.resolve(file).toString()))
                .orElse("scenario:  " + file);
    }

    /// The scenario of a reported run.
    Scenario scenario(long seed) {
        return guided.map(it ->
                        GuidedScenarios.withGuidedSettings(
                                plan.scenario(), it.settings().get(seed)))
                .orElseGet(() -> plan.scenario().withSeed(seed));
    }

    /// All latencies, pooled over the runs.
    public LatencyLog latencies() {
        var metrics = summary.metrics();
        return LatencyLog.of(version, metrics.totals(), metrics.partial(), summary.runCount());
    }

    /// The methods of entities that have handled no message in any run.
    List<String> unreachedHandlers() {
        return summary.assertions().unreachedHandlers().orElse(List.of());
    }

    /// The faults that could affect the entities, but that no seed can draw, each with the setting
    /// that adds it.
    List<String> undrawnFaults() {
        return SwarmTargets.of(plan.scenario())
                .map(SwarmTargets::describeUndrawnFaults)
                .orElse(List.of());
    }

    /// The report as formatted JSON.
    public String json() {
        var runs =
                new JsonObject()
                        .with("all", summary.runCount())
                        .with("clean", summary.runCount(0))
                        .with("failed", summary.failureCount())
                        .with("inconclusive", summary.runCount(2))
                        .with("vacuous", summary.vacuous())
                        .with("madeTwice", summary.twice())
                        .with("notRepeatable", summary.runCount(RunRecord.NOT_REPEATABLE));
        return new JsonObject()
                .with("schemaVersion", SCHEMA_VERSION)
                .with("version", version)
                .withUnlessEmpty("servers", servers().stream().map(SearchReport::toJson).toList())
                .with("scenario", plan.scenario().name())
                .with("seeds", plan.seeds().toString())
                .with("ended", ending)
                .with("status", conclusion().status())
                .with("passed", conclusion().hasPassed())
                .with("exitCode", exitCode())
                .with("buildChange", outsideEvents.buildChange())
                .with("runs", runs)
                .with("replay", plan.replay())
                .withUnlessEmpty("violated", new SearchHeadline(this).violatedChecks())
                .with("impact", summary.metrics().impact().toJson())
                .with(
                        "groups",
                        failureGroups().stream().map(it -> json(it.getKey(), it.getValue())))
                .with(
                        "found",
                        unexpectedFindings().stream().map(it -> json(it.getKey(), it.getValue())))
                .withUnlessEmpty("hints", hints().stream().map(this::json).toList())
                .with("safetyOnly", Optional.of(true).filter(_ -> isSafetyOnly()))
                .withUnlessEmpty("uncounted", uncounted.stream().map(this::json).toList())
                .withUnlessEmpty("assertions", summary.assertions().toJson())
                .with(
                        "failureProbability",
                        failureProbability()
                                .map(it ->
                                        new JsonObject()
                                                .with("confidence", 0.95)
                                                .with("low", it.low())
                                                .with("high", it.high())))
                .with("coverage", coverageJson())
                .with("metrics", JsonResult.measurements(summary.metrics().totals()))
                .with(
                        "partialMetrics",
                        Optional.of(summary.metrics().partial()).filter(it -> !it.isEmpty()))
                .with("withoutFaults", baseline.map(SearchReport::json))
                .with("guided", guided.map(GuidedResults::json))
                .toIndentedJson();
    }

    private JsonObject coverageJson() {
        var json =
                new JsonObject()
                        .with("runs", summary.coverage().runs())
                        .with("never", uncoveredPhasesByFault());
        return plan.scenario().system().hasHosts()
                ? json.with("notExercised", unexercisedFaultKinds())
                        .withUnlessEmpty("notDrawn", undrawnFaults())
                        .withUnlessEmpty("unreachedHandlers", unreachedHandlers())
                : json;
    }

    private static JsonObject json(BaselineFailure baseline) {
        return new JsonObject()
                .with("finding", baseline.finding())
                .with("scenario", BaselineFailure.SCENARIO_FILE);
    }

    private static JsonObject toJson(ServerVersion server) {
        return new JsonObject()
                .with("program", server.program())
                .with("product", server.product())
                .with("version", server.version());
    }

    private JsonObject json(String name, SearchSummary.Group group) {
        var smallest = Optional.ofNullable(shrunk.get(name));
        var cause = Optional.ofNullable(causes.get(name));
        return new JsonObject()
                .with("signature", cause.map(Cause::signature).orElse(name))
                .with("logLine", cause.flatMap(Cause::line))
                .with("count", group.count())
                .with("exitCode", group.exitCode())
                .with("firstSeed", group.seed())
                .with("firstSeedText", Long.toString(group.seed()))
                .with("seeds", failingSeeds.get(name).toString())
                .with("fingerprint", group.fingerprint())
                .with("findings", group.findings())
                .with("replay", replayCommand(group.seed()))
                .with("shrunk", smallest.map(_ -> file(group)))
                .with("needed", smallest.map(ShrinkReport::line))
                .with("scenario", guided.map(_ -> GuidedScenarios.file(group.seed())));
    }

    private JsonObject json(String name, SearchSummary.Seen seen) {
        return new JsonObject()
                .with("name", name)
                .with("count", seen.count())
                .with("firstSeed", seen.seed())
                .with("firstSeedText", Long.toString(seen.seed()))
                .with("sentence", seen.sentence())
                .with("replay", replayCommand(seen.seed()));
    }

    private JsonObject json(SearchSummary.SeenHint seen) {
        var hint = seen.first();
        return json(hint.name(), new SearchSummary.Seen(seen.count(), seen.seed(), hint.sentence()))
                .with("check", hint.check());
    }

    private JsonObject json(RunRecord failure) {
        return new JsonObject()
                .with("signature", failure.signature().text())
                .with("seed", failure.seed())
                .with("findings", failure.findings())
                .with(
                        "replay",
                        plan.replay()
                                + failure.guidance()
                                        .map(it -> Guidance.arguments(it.settings()))
                                        .orElse(" --seed " + failure.seed()));
    }

    Optional<TriedShare> triedShare() {
        return guided.flatMap(GuidedResults::share);
    }

    /// The report as terminal text, which fits one screen unless there are many groups.
    public String text() {
        return text(Optional.empty());
    }

    /// @param directory the search's directory, for commands that name its files; the stored
    ///   summary does not depend on it
    public String text(Optional<Path> directory) {
        var lines = new ArrayList<String>();
        lines.add(new SearchHeadline(this).text());
        lines.add("");
        triedShare().ifPresent(it -> lines.add("progress       " + it.describeWithRest()));
        summary.metrics()
                .impact()
                .toTable(summary.runCount())
                .ifPresent(table -> {
                    lines.addAll(table.terminalLines(MAX_FAULTS_SHOWN, "summary.html"));
                    lines.add("");
                });
        lines.add("seeds          " + describeSeeds());
        lines.add(
                "runs           %s clean, %s failed, %s inconclusive"
                        .formatted(
                                Quantity.count(summary.runCount(0)),
                                Quantity.count(summary.failureCount()),
                                Quantity.count(summary.runCount(2))));
        describeUnmeasuredRuns().ifPresent(it -> lines.add("metrics        " + it));
        long different = summary.runCount(RunRecord.NOT_REPEATABLE);
        lines.add(
                "determinism    "
                        + (different == 0
                                ? Quantity.count(summary.twice(), "run") + " rerun, none diverged"
                                : Quantity.count(different, "run") + " diverged when rerun")
                        + describeFreshReruns());
        if (!unexercisedFaultKinds().isEmpty()) {
            lines.add("not exercised  " + String.join(", ", unexercisedFaultKinds()));
        }
        undrawnFaults().forEach(it -> lines.add("not drawn      " + it));
        if (!unreachedHandlers().isEmpty()) {
            lines.add("never ran      " + String.join(", ", unreachedHandlers()));
        }
        servers().forEach(it -> lines.add("server         " + it.describe()));
        composeNotes().forEach(it -> lines.add("compose        " + it));
        summary.assertions().summary().ifPresent(it -> lines.add("assertions     " + it));
        guided.ifPresent(
                it -> lines.add("coverage       " + it.describeCoverage(summary.runCount())));
        lines.add("failure rate   " + describeFailureProbability());
        if (!uncoveredPhasesByFault().isEmpty()) {
            lines.add("never overlapped: " + describeMissingOverlaps());
        }
        guided.ifPresent(it -> lines.addAll(it.calls().terminalLines()));
        baseline.ifPresent(it -> {
            lines.add("");
            lines.add(
                    (it.isViolation() ? "violated" : "inconclusive")
                            + " without faults, in "
                            + BaselineFailure.SCENARIO_FILE);
            lines.add(findingWithSeed(it.scenario().seed(), truncate(it.finding(), true)));
        });
        for (var entry : failureGroups()) {
            var group = entry.getValue();
            lines.add("");
            lines.add(Quantity.count(group.count()) + " × " + Signature.inWords(entry.getKey()));
            group.findings().entrySet().stream()
                    .limit(1)
                    .forEach(finding ->
                            lines.add(
                                    findingWithSeed(
                                            group.seed(),
                                            truncate(
                                                    finding.getValue(),
                                                    plan.scenario().system().hasHosts()
                                                            || new Signature(entry.getKey())
                                                                    .isProvisional()))));
            guided.ifPresent(it ->
                    it.struckCallsOf(group.seed())
                            .forEach(call -> lines.add("    fault:     " + call)));
            Optional.ofNullable(causes.get(entry.getKey()))
                    .ifPresent(it -> lines.addAll(describeCause(it)));
            if (group.count() > 1) {
                lines.add("    seeds:     " + formatSeeds(entry.getKey()));
            }
            lines.add("    " + reproductionHint(group.seed(), directory));
            if (shrunk.containsKey(entry.getKey())) {
                lines.add("    needed:    " + shrunk.get(entry.getKey()).line());
                lines.add("    shrunk:    " + file(group));
            }
        }
        for (var failure : uncounted) {
            lines.add("");
            lines.add(
                    "seen, but not yet counted or confirmed: "
                            + Signature.inWords(failure.signature().text()));
            failure.findings().values().stream()
                    .limit(1)
                    .forEach(it -> lines.add(findingWithSeed(failure.seed(), truncate(it, true))));
            lines.add("    " + reproductionHint(failure.seed(), directory));
        }
        if (!summary.found().isEmpty()) {
            lines.add("");
            lines.add(
                    "other findings (--strict fails on these%s%s)"
                            .formatted(
                                    guided.isPresent() ? "; summary.html has their commands" : "",
                                    summary.metrics().partial().isEmpty()
                                            ? ""
                                            : "; --samples diagnoses every clean seed"));
            for (var seen : unexpectedFindings()) {
                lines.add(
                        "  %s × %s, e.g. seed %s: %s"
                                .formatted(
                                        Quantity.count(seen.getValue().count()),
                                        seen.getKey(),
                                        seen.getValue().seed(),
                                        truncate(
                                                seen.getValue().sentence(),
                                                Difference.isLabel(seen.getKey())
                                                        || Arrays.stream(Occurrence.values())
                                                                .anyMatch(it ->
                                                                        it.label()
                                                                                .equals(
                                                                                        seen
                                                                                                .getKey())))));
                if (Difference.isLabel(seen.getKey())) {
                    lines.add(
                            "      to accept it: " + ComparedEffects.yamlToTolerate(seen.getKey()));
                    lines.add("      " + reproductionHint(seen.getValue().seed(), directory));
                }
            }
        }
        lines.addAll(describeHints(directory));
        return String.join("\n", lines) + "\n";
    }

    private List<String> describeHints(Optional<Path> directory) {
        var lines = new ArrayList<String>();
        for (var seen : hints()) {
            lines.add("");
            lines.add(Quantity.count(seen.count()) + " × hint: " + seen.first().name());
            lines.add(findingWithSeed(seen.seed(), truncate(seen.first().sentence(), true)));
            lines.add("    to fail on it, expect " + seen.first().check());
            lines.add("    " + reproductionHint(seen.seed(), directory));
        }
        return lines;
    }

    /// Empty if the measurements of every run are pooled.
    Optional<String> describeUnmeasuredRuns() {
        long unmeasured = summary.metrics().unmeasuredRuns();
        if (unmeasured == 0) {
            return Optional.empty();
        }
        return Optional.of(
                "cover only %s of %s; --resume with the same version measures the rest"
                        .formatted(
                                Quantity.count(summary.runCount() - unmeasured),
                                Quantity.count(summary.runCount(), "run")));
    }

    private static List<String> describeCause(Cause cause) {
        if (cause.line().isEmpty()) {
            return List.of("    log line:  none that is common here and rare in passing runs");
        }
        var line = cause.line().get();
        return Stream.concat(
                        Stream.of("    log line:  " + line.describeRarity()),
                        line.text().lines().map(it -> "      " + it))
                .toList();
    }

    /// A finding with its seed, which some findings already begin with.
    private static String findingWithSeed(long seed, String finding) {
        var name = "seed " + seed;
        return "    " + (finding.startsWith(name + " ") ? finding : name + ": " + finding);
    }

    private String describeFreshReruns() {
        var system = plan.scenario().system();
        if (!system.hasHosts()) {
            return "";
        }
        if (!firstFailingSeeds().isEmpty()) {
            return "; the first failure of each kind was rerun in a fresh JVM";
        }
        return !system.isBlackBox() && summary.runCount(0) > 0
                ? "; the first clean seed was rerun in a fresh JVM"
                : "";
    }

    /// One line about the fault kinds that never overlapped some recovery phases.
    private String describeMissingOverlaps() {
        var all =
                uncoveredPhasesByFault().entrySet().stream()
                        .map(it ->
                                "%s with the recovery phase%s %s"
                                        .formatted(
                                                it.getKey(),
                                                it.getValue().size() == 1 ? "" : "s",
                                                String.join(", ", it.getValue())))
                        .toList();
        return all.getFirst()
                + (all.size() == 1
                        ? ""
                        : "; likewise for %s (coverage.never in summary.json)"
                                .formatted(Quantity.count(all.size() - 1, "more fault")));
    }

    boolean hasSingleSeed() {
        return plan.seeds().count() == 1 && summary.runCount() == 1;
    }

    /// Describes the seeds that were run. A bare number in `--seeds` is one seed, which may not be
    /// what the user meant.
    String describeSeeds() {
        if (!hasSingleSeed()) {
            return "%s (%s counted): %s"
                    .formatted(
                            plan.seeds(), Quantity.count(summary.runCount()), ending.description());
        }
        long seed = plan.seeds().iterator().next();
        var one = "only seed " + seed + " was run";
        return seed > 1 && seed <= MAX_PLAUSIBLE_SEED_COUNT
                ? one + "; to run " + Quantity.count(seed) + " seeds, use --seeds 1.." + seed
                : one;
    }

    String describeFailureProbability() {
        if (guided.isPresent()) {
            return "not estimated, because guided runs are not independent";
        }
        return failureProbability()
                .map(this::formatInterval)
                .orElse(
                        summary.areRunsIdentical()
                                ? IDENTICAL_RUNS_MESSAGE
                                : summary.runCount() == summary.runCount(2)
                                        ? "unknown, because no run was conclusive"
                                        : "not estimated, because the search stopped based on its"
                                                + " findings");
    }

    private String formatInterval(Confidence bounds) {
        var ends = bounds.percent();
        if (summary.failureCount() == 0) {
            return "%s: fewer than %s fail, at 95 %% confidence"
                    .formatted(
                            Quantity.count(summary.runCount(0), "clean independent seed"),
                            ends.getLast());
        }
        return bounds.high() == 1
                ? "more than %s of all seeds fail, at 95 %% confidence".formatted(ends.getFirst())
                : "between %s and %s of all seeds fail, at 95 %% confidence"
                        .formatted(ends.toArray());
    }

    /// Truncates a finding.
    ///
    /// @param isLong whether the finding quotes a program or ends with a remedy, and gets more room
    private static String truncate(String exact, boolean isLong) {
        var sentence = Quantity.inMilliseconds(exact);
        int most = isLong ? 3 * MAX_FINDING_LENGTH : MAX_FINDING_LENGTH;
        return sentence.length() <= most ? sentence : sentence.substring(0, most) + " …";
    }

    /// The severity for users of a finding, given the name of its diagnosis or guarantee.
    public static Severity severityOf(String name) {
        return Diagnosis.named(name)
                .map(kind -> kind.harm(name.replaceFirst("^[^{]*\\{?([^}]*)}?$", "$1")))
                .or(() ->
                        Invariant.promises().stream()
                                .filter(promise -> promise.key().equals(name))
                                .flatMap(promise -> promise.harm().stream())
                                .findFirst())
                .orElse(Difference.isLabel(name) ? Severity.DATA : Severity.RISK);
    }
}
