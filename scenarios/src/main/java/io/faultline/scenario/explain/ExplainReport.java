package io.faultline.scenario.explain;

import io.faultline.kernel.Trace;
import io.faultline.report.json.JsonObject;
import io.faultline.report.program.Evidence;
import io.faultline.report.program.EvidenceText;
import io.faultline.report.program.LogDifference;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Narration;
import io.faultline.scenario.explain.Consequences.FaultAlignment;
import io.faultline.scenario.explain.Consequences.What;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// An explanation as a text and as JSON.
///
/// @param explanation what is explained
/// @param replay the command that repeats the run
/// @param lines how many lines the chain may have
public record ExplainReport(Explanation explanation, Advice advice, String replay, int lines) {

    /// Goes up when a reader of the file could break.
    public static final int SCHEMA_VERSION = 1;

    private static final int BAR = 20;

    /// The name of a check says what is expected, so on its own it would read as good news.
    static String firstLine(String scenario, long seed, String check, Answer verdict) {
        return "%s, seed %s: %s%s"
                .formatted(
                        scenario,
                        seed,
                        check,
                        switch (verdict) {
                            case VIOLATED -> " (violated)";
                            case INCONCLUSIVE -> " (inconclusive)";
                            case HELD -> "";
                        });
    }

    /// What failed, why, and what stops it. The causal chain stands in for an unknown mechanism.
    public String briefText() {
        return ending(beginning(advice.mechanism().isEmpty()));
    }

    private List<String> beginning(boolean withChain) {
        var text = new ArrayList<String>();
        var run = explanation.run();
        var subject = explanation.subject();
        text.add(firstLine(run.scenario(), run.seed(), subject.name(), run.verdict().answer()));
        text.add(Quantity.inMilliseconds(subject.finding()));
        text.addAll(advice.mechanismLines());
        var witness = witness();
        witness.ifPresent(evidence -> text.addAll(EvidenceText.terminalLines(evidence, lines)));
        if (withChain && (witness.isEmpty() || hasCompleteChain())) {
            text.add("");
            text.add("Causal chain");
            text.addAll(rounded(chain()));
        }
        return text;
    }

    private String ending(List<String> text) {
        text.addAll(advice.remedyLines(replay));
        text.add("");
        text.add("reproduce: " + replay);
        return String.join("\n", text) + "\n";
    }

    /// With all analyses.
    public String text() {
        var text = beginning(true);
        explanation
                .consequences()
                .ifPresent(consequences -> {
                    text.add("");
                    text.add("Causes and effects");
                    text.addAll(rounded(consequences.tree()));
                    text.add("");
                    text.addAll(rounded(numbers(consequences)));
                    text.addAll(consequences.earlyDivergences());
                    consequences
                            .logsOfCauses()
                            .forEach(log -> text.addAll(log.terminalLines(lines)));
                });
        explanation
                .noReturn()
                .ifPresent(noReturn -> {
                    text.add("");
                    text.add(
                            "Point of no return: reruns with different random numbers from a given"
                                    + " time");
                    text.addAll(table(noReturn));
                    text.addAll(rounded(decided(noReturn)));
                });
        return ending(text);
    }

    private static List<String> rounded(List<String> lines) {
        return lines.stream().map(Quantity::inMilliseconds).toList();
    }

    /// The evidence for the failure of programs; empty for a model.
    Optional<Evidence> witness() {
        return explanation.run().evidence().stream()
                .filter(it -> it.check().equals(explanation.subject().name()))
                .findFirst();
    }

    /// The trace does not follow the data of programs, so their chain rarely reaches a fault.
    boolean hasCompleteChain() {
        return explanation.chain().filter(CausalChain::isComplete).isPresent();
    }

    /// What led to it, in lines.
    List<String> chain() {
        return explanation
                .chain()
                .map(chain -> {
                    var said = new ArrayList<>(chain.lines(lines));
                    if (!chain.isComplete()) {
                        said.addFirst("                (the trace does not link this to a fault)");
                    }
                    return (List<String>) said;
                })
                .orElse(List.of("                (no observation corresponds to this failure)"));
    }

    List<String> numbers(Consequences consequences) {
        boolean isOfPartitions = explanation.isOfPartitions();
        var said = new ArrayList<String>();
        if (isOfPartitions) {
            said.addAll(damage(consequences));
            if (consequences.complete()) {
                said.add(
                        String.format(
                                Locale.ROOT,
                                "each failure was necessary for %.2f others",
                                consequences.offspring()));
            }
        }
        for (var of : consequences.alignments()) {
            said.add(sentence(of));
        }
        said.add(
                "%s%s%s; %s%s"
                        .formatted(
                                Quantity.count(consequences.runs(), "run"),
                                isOfPartitions
                                        ? "; failures match across runs if within "
                                                + Quantity.time(consequences.window())
                                        : "",
                                consequences.left() == 0
                                        ? ""
                                        : "; %s more failures and outages were not analysed"
                                                .formatted(consequences.left()),
                                tried(consequences.pairs()),
                                untried(consequences.complete())));
        return said;
    }

    /// How much damage there is, and how it spread, in sentences.
    static List<String> damage(Consequences consequences) {
        var said = new ArrayList<String>();
        var damage = consequences.damage();
        var slo = Quantity.time(consequences.slo());
        var hit = consequences.nodes().stream().filter(node -> !node.hit().isEmpty()).toList();
        if (consequences.left() > 0) {
            said.add(
                    "the following figures cover only the failures and outages that were analysed");
        }
        if (damage.isEmpty() && hit.stream().anyMatch(Consequences.Node::open)) {
            said.add(
                    "the budget ran out before the damage from faults and actions was"
                            + " measured");
            return said;
        }
        if (damage.isEmpty() && !hit.isEmpty()) {
            said.add("no damage from faults and actions: the same failures occur without them");
            return said;
        }
        if (damage.isEmpty()) {
            said.add(
                    "no collateral damage: no untargeted shard failed and became unavailable, or"
                            + " was unavailable for more than "
                            + slo);
            return said;
        }
        long failed = damage.stream().filter(node -> node.what() == What.FAILURE).count();
        said.add(
                "reruns without the %s confirm as collateral damage: %s and %s longer than %s"
                        .formatted(
                                consequences.faults() == 1 ? "fault" : "faults",
                                Quantity.count(failed, "failure"),
                                Quantity.count(consequences.pieces() - failed, "outage"),
                                slo));

        said.add(
                (consequences.isSelfSustaining()
                                ? "self-sustaining: damage grows"
                                : "not self-sustaining: no damage")
                        + " after the last disturbance at "
                        + consequences.healed());
        return said;
    }

    private static String untried(boolean isComplete) {
        return isComplete
                ? ""
                : "; the budget ran out before the analysis was complete; raise it with --budget";
    }

    private static String tried(Consequences.Pairs pairs) {
        return pairs.all() == 0
                ? "no pairs to try"
                : "pairs of causes tried: " + pairs.tried() + " of " + pairs.all();
    }

    private static String sentence(FaultAlignment of) {
        var alignment = of.alignment();
        return "without fault %s: %s%s of the observations that it did not cause are unchanged"
                .formatted(
                        of.fault(),
                        alignment.diverged().map(at -> "identical up to " + at + "; ").orElse(""),
                        Quantity.share(alignment.score()));
    }

    private static List<String> table(NoReturn noReturn) {
        var said = new ArrayList<String>();
        said.add(String.format(Locale.ROOT, "%14s  %9s  %s", "from", "same end", "95 % interval"));
        for (var point : noReturn.points()) {
            var interval = point.confidence();
            said.add(
                    String.format(
                            Locale.ROOT,
                            "%14s  %4d / %-3d  %5.1f .. %5.1f %%  %s",
                            Quantity.inMilliseconds(point.at().toString()),
                            point.same(),
                            point.rolls(),
                            100 * interval.low(),
                            100 * interval.high(),
                            "#".repeat((int) Math.round(BAR * point.share()))));
        }
        return said;
    }

    /// What decided it, in sentences.
    List<String> decided(NoReturn noReturn) {
        if (noReturn.points().isEmpty()) {
            return List.of("the budget ran out before any point in time was tested");
        }
        var said = new ArrayList<String>();
        var steepest = noReturn.steepest(explanation.run().trace());
        if (steepest.isPresent()) {
            var rise = steepest.get();
            said.add(
                    String.format(
                            Locale.ROOT,
                            "steepest rise between %s and %s: from %.0f %% to %.0f %%",
                            rise.before().at(),
                            rise.after().at(),
                            100 * rise.before().share(),
                            100 * rise.after().share()));
            rise.event()
                    .map(it -> "preceding event, " + it.time() + ": " + sentence(it))
                    .ifPresent(said::add);
        } else {
            said.add(
                    noReturn.complete()
                            ? "the fraction does not rise: randomness did not decide the outcome"
                            : "no rise was found at the times that were tested");
        }
        said.add(
                ("each row is %s reruns with different random numbers from that time on; all rows"
                     + " use the same seeds, from the stream explain/rolls of seed %s; intervals"
                     + " are Clopper-Pearson at 95 %%")
                        .formatted(noReturn.points().getFirst().rolls(), explanation.run().seed()));
        said.add(
                "%s; %s%s"
                        .formatted(
                                noReturn.settled()
                                        .map(time ->
                                                "the fraction is at least 95 % from "
                                                        + time
                                                        + " on")
                                        .orElse("the fraction never reaches 95 %"),
                                Quantity.count(noReturn.runs(), "run"),
                                untried(noReturn.complete())));
        return said;
    }

    private static String sentence(Trace.Entry entry) {
        return Narration.of(entry.what())
                .map(Narration::text)
                .orElseGet(() -> entry.what().toString());
    }

    /// It for programs.
    public String json() {
        var run = explanation.run();
        var json =
                jsonHead(run.scenario(), run.seed(), run.fingerprint())
                        .with("explained", explanation.subject().name())
                        .with("finding", explanation.subject().finding())
                        .with("replay", replay)
                        .with("ground", explanation.chain().flatMap(CausalChain::ground))
                        .with("chain", explanation.chain().map(ExplainReport::steps))
                        .with("counterfactual", explanation.consequences().map(ExplainReport::json))
                        .with("noReturn", explanation.noReturn().map(this::json));
        return advice.addTo(json).toIndentedJson();
    }

    private static List<JsonObject> steps(CausalChain chain) {
        return chain.steps().stream()
                .map(step ->
                        new JsonObject()
                                .with("i", step.entry().index())
                                .with("t", step.entry().time())
                                .with("actor", step.entry().actor())
                                .with("text", step.text())
                                .with("link", step.link()))
                .toList();
    }

    private static JsonObject json(Consequences consequences) {
        var nodes = new ArrayList<JsonObject>();
        for (var node : consequences.nodes()) {
            nodes.add(
                    new JsonObject()
                            .with("id", nodes.size())
                            .with("what", node.what())
                            .with("text", node.text())
                            .with("t", node.time())
                            .with("causes", node.causes())
                            .with("joint", node.joint())
                            .with("later", node.later())
                            .with("open", node.open())
                            .with("hit", node.hit()));
        }
        var reached =
                consequences.reach().stream()
                        .map(reach ->
                                new JsonObject()
                                        .with("t", reach.time())
                                        .with("partitions", reach.partitions())
                                        .with("damage", reach.pieces()));
        var alignments =
                consequences.alignments().stream()
                        .map(of ->
                                new JsonObject()
                                        .with("fault", of.fault())
                                        .with("score", of.alignment().score())
                                        .with("recurring", of.alignment().recurring())
                                        .with("independent", of.alignment().independent())
                                        .with("streamsAlike", of.alignment().alike())
                                        .with("streams", of.alignment().streams())
                                        .with("diverged", of.alignment().diverged())
                                        .with("onlyWithFault", of.log().map(LogDifference::lines)));
        return new JsonObject()
                .with("nodes", nodes)
                .with("reproduction", consequences.reproduction())
                .with("damage", consequences.pieces())
                .with("faults", consequences.faults())
                .with("damageSpread", consequences.damageSpread())
                .with("selfSustaining", consequences.isSelfSustaining())
                .with("reach", reached)
                .with("steps", consequences.steps())
                .with("offspring", consequences.offspring())
                .with("depth", consequences.depth())
                .with("breadth", consequences.breadth())
                .with("spread", consequences.spread())
                .with("window", consequences.window())
                .with("slo", consequences.slo())
                .with("pairsTried", consequences.pairs().tried())
                .with("pairs", consequences.pairs().all())
                .with("notLookedAt", consequences.left())
                .with("runs", consequences.runs())
                .with("complete", consequences.complete())
                .with("alignments", alignments);
    }

    private JsonObject json(NoReturn noReturn) {
        var points =
                noReturn.points().stream()
                        .map(point ->
                                new JsonObject()
                                        .with("t", point.at())
                                        .with("same", point.same())
                                        .with("rolls", point.rolls())
                                        .with("low95", point.confidence().low())
                                        .with("high95", point.confidence().high()));
        var steepest =
                noReturn.steepest(explanation.run().trace())
                        .map(rise ->
                                new JsonObject()
                                        .with("from", rise.before().at())
                                        .with("to", rise.after().at())
                                        .with("event", rise.event().map(Trace.Entry::index))
                                        .with("text", rise.event().map(ExplainReport::sentence)));
        return new JsonObject()
                .with("points", points)
                .with("steepest", steepest)
                .with("settled", noReturn.settled())
                .with("runs", noReturn.runs())
                .with("complete", noReturn.complete());
    }

    /// The fields with which every `explain.json` begins.
    static JsonObject jsonHead(String scenario, long seed, String fingerprint) {
        return new JsonObject()
                .with("schemaVersion", SCHEMA_VERSION)
                .with("scenario", scenario)
                .with("seed", seed)
                .with("seedText", Long.toString(seed))
                .with("fingerprint", fingerprint);
    }
}
