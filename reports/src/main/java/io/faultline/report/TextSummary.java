package io.faultline.report;

import io.faultline.kernel.Outcome;
import io.faultline.kernel.SimTime;
import io.faultline.model.Kind;
import io.faultline.report.diagnosis.Diagnosis;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.impact.FaultImpact;
import io.faultline.report.impact.ImpactTable;
import io.faultline.report.impact.ImpactWording;
import io.faultline.report.mechanism.Mechanism;
import io.faultline.report.metric.EntityMetrics;
import io.faultline.report.metric.Part;
import io.faultline.report.metric.ProgramMetrics;
import io.faultline.report.metric.Ratio;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Statistic;
import io.faultline.report.metric.Tag;
import io.faultline.report.program.ProgramRun;
import io.faultline.report.text.Launcher;
import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Note;
import io.faultline.report.verdict.Severity;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// A run on one screen, for a terminal: at most [#MAX_LINES] lines besides stack traces, what calls
/// for attention first, and understandable without colour.
///
/// @param colour whether to colour the answers by ANSI escape codes
public record TextSummary(boolean colour) {

    /// How many lines are printed at most, not counting the impact of the faults.
    public static final int MAX_LINES = 25;

    private static final List<String> LATENCIES =
            List.of("suspicion.latency", "detection.latency", "recovery.latency");

    private static final int MAX_OPERATIONS = 3;

    private static final int MAX_NAME = 60;
    private static final int MIN_CHECKS = 5;

    private static final int MAX_FOUND = 3;

    /// A run of programs has at most this many kinds of finding, and none may be left out.
    private static final int MAX_FOUND_IN_PROGRAMS = 5;

    private static final int MAX_IMPACT = 12;

    /// The lines about requests and transactions, which like stack traces are beyond [#MAX_LINES].
    private static final int MAX_REQUESTS = 12;

    /// Prints a summary.
    public void print(Result result, Appendable out) throws IOException {
        for (var line : lines(result)) {
            out.append(line).append('\n');
        }
    }

    /// Prints the verdict, the mechanism, the cost and the checks that did not hold. Nothing
    /// inconclusive, unobserved or harmful to data is left out. If all checks held, it prints the
    /// whole summary.
    public void printBrief(Result result, Appendable out) throws IOException {
        boolean hasHeld = result.verdict().answer() == Answer.HELD;
        for (var line : hasHeld ? lines(result) : briefLines(result)) {
            out.append(line).append('\n');
        }
    }

    private List<String> briefLines(Result result) {
        var failures = ThreadFailure.in(result.trace());
        var mechanism = result.mechanism();
        var lines = heading(result, mechanism, failures);
        boolean isViolated = result.verdict().answer() == Answer.VIOLATED;
        var impact =
                result.impact()
                        .map(ImpactWording::table)
                        .or(() -> result.programs().flatMap(ProgramRun::impactTable));
        impact.map(it -> mechanism.isPresent() ? new ImpactTable(List.of(), it.totals()) : it)
                .filter(it -> !it.rows().isEmpty() || !it.totals().isEmpty())
                .ifPresent(table -> impact(table, lines));
        var all = result.verdict().byUrgency();
        var shown =
                all.stream()
                        .filter(it -> it.answer() != Answer.HELD)
                        .map(it -> shortened(it, result, mechanism.isPresent()))
                        .toList();
        judgements(shown, MAX_LINES, result.outcome().clock(), lines);
        var behind = result.behind().filter(_ -> mechanism.isEmpty());
        var found =
                result.found().stream()
                        .filter(it ->
                                !isViolated
                                        || it.harm() == Severity.DATA
                                        || behind.equals(Optional.of(it)))
                        .toList();
        var omitted = new ArrayList<String>();
        if (shown.size() < all.size()) {
            omitted.add(Quantity.count(all.size() - shown.size(), "check") + " held");
        }
        if (found.size() < result.found().size()) {
            omitted.add(Quantity.count(result.found().size() - found.size(), "other finding"));
        }
        if (!omitted.isEmpty()) {
            lines.add("  " + String.join(", ", omitted) + "; see --verbose");
        }
        notes(result, lines);
        found(result, found, !isViolated, lines);
        lines.addAll(witness(result, failures));
        identity(result, lines);
        reproduction(result, lines);
        return lines;
    }

    /// The headline and the mechanism describe what a violation is about, and there is no point in
    /// saying how to accept a finding of a run that fails anyway.
    private static Judgement shortened(Judgement judgement, Result result, boolean isExplained) {
        if (result.verdict().answer() != Answer.VIOLATED) {
            return judgement;
        }

        var finding =
                judgement.is(CheckKind.NEVER) && judgement.answer() == Answer.VIOLATED
                        ? Diagnosis.first(judgement.check().key(), result.findings())
                        : Optional.<Finding>empty();
        return finding.isPresent() && result.reason().equals(Optional.of(judgement)) && isExplained
                ? judgement.withFinding("from " + finding.get().from())
                : judgement;
    }

    /// The verdict and the mechanism, each followed by an empty line.
    private List<String> heading(
            Result result, Optional<Mechanism> mechanism, List<ThreadFailure> failures) {
        var lines = new ArrayList<String>();
        var answer = result.answerInWords().toUpperCase(Locale.ROOT);
        lines.add(
                painted(result.conclusion().status().tone(), answer)
                        + "  "
                        + new Headline(result, failures).withScenario(answer.length() + 2));
        lines.add("");
        if (mechanism.isPresent()) {
            mechanism.get().lines().forEach(it -> lines.add("  " + it));
            lines.add("");
        }
        return lines;
    }

    private static void notes(Result result, List<String> lines) {
        result.verdict().notes().forEach(note -> lines.add(line(note)));
        var hints = result.verdict().hints();
        for (var hint : hints.subList(0, Math.min(MAX_FOUND, hints.size()))) {
            lines.add("  hint  " + Quantity.inMilliseconds(hint.sentence()));
            lines.add("        to fail on it, expect " + hint.check());
        }
        if (hints.size() > MAX_FOUND) {
            lines.add(
                    "  … and %s in the report"
                            .formatted(Quantity.count(hints.size() - MAX_FOUND, "more hint")));
        }
    }

    private static List<String> witness(Result result, List<ThreadFailure> failures) {
        var witness = new ArrayList<>(ThreadFailure.summaryLines(failures));
        result.programs()
                .ifPresent(run ->
                        witness.addAll(run.anomalyRequestLines(result.verdict(), MAX_REQUESTS)));
        return witness;
    }

    private static void identity(Result result, List<String> lines) {
        lines.add("");
        lines.add("  seed " + result.seed() + ", fingerprint " + result.fingerprint());
    }

    private static void reproduction(Result result, List<String> lines) {
        if (result.conclusion().status() != Conclusion.Status.HELD) {
            lines.add("reproduce: " + Launcher.asText(result.replay()));
        }
    }

    private List<String> lines(Result result) {
        var failures = ThreadFailure.in(result.trace());
        var lines = heading(result, result.mechanism(), failures);
        int heading = lines.size();
        int room = MAX_LINES - heading;
        result.impact().map(ImpactWording::table).ifPresent(table -> impact(table, lines));
        result.programs().flatMap(ProgramRun::impactTable).ifPresent(table -> impact(table, lines));
        int most = MAX_LINES + (result.impact().isPresent() ? 0 : lines.size() - heading);
        var below = new ArrayList<String>();
        notes(result, below);
        found(result, result.found(), true, below);
        var witness = witness(result, failures);
        below.addAll(witness);
        int table = below.size();
        latencies(result, below);
        calls(result, below);
        entities(result, below);
        int afterTable = below.size();
        facts(result, below);
        judgements(
                result.verdict().byUrgency(),
                Math.max(MIN_CHECKS, room - below.size() + witness.size()),
                result.outcome().clock(),
                lines);
        if (lines.size() + below.size() - witness.size() > most) {
            below.subList(table, afterTable).clear(); // the impact takes the place of the latencies
        }
        lines.addAll(below);
        return lines;
    }

    private static String line(Note note) {
        return "  note  " + note.topic() + ": " + note.text();
    }

    /// What repeats the run, and what it took.
    private static void facts(Result result, List<String> lines) {
        identity(result, lines);
        var outcome = result.outcome();
        lines.add(
                "  %s of virtual time (%s), %s, %s%s"
                        .formatted(
                                Quantity.inMilliseconds(outcome.clock().toString()),
                                ending(outcome.ending()),
                                Quantity.count(outcome.events(), "event"),
                                Quantity.count(result.trace().size(), "observation"),
                                result.authority().map(who -> ", as seen by " + who).orElse("")));
        reproduction(result, lines);
    }

    public static String ending(Outcome.Ending ending) {
        return switch (ending) {
            case EXHAUSTED -> "no events left";
            case END_TIME -> "end time reached";
            case STOPPED -> "stopped";
            case INTERRUPTED -> "interrupted";
            case BUDGET -> "event limit reached";
        };
    }

    private static void impact(ImpactTable table, List<String> lines) {
        lines.addAll(table.terminalLines(MAX_IMPACT, "report.html"));
        lines.add("");
    }

    /// Where a recovery had to wait for the fault to end, its latency only repeats the scenario.
    private static void latencies(Result result, List<String> lines) {
        var measurements = new HashMap<>(result.measurements());
        if (result.impact().stream()
                .flatMap(impact -> impact.faults().stream())
                .anyMatch(FaultImpact::repairAwaited)) {
            measurements.remove("recovery.latency");
        }
        boolean isEmpty = true;
        for (var name : LATENCIES) {
            if (measurements.get(name) instanceof Samples samples && samples.count() > 0) {
                if (isEmpty) {
                    lines.add("");
                    lines.add(row("", "n", "p50", "p99", "max"));
                    isEmpty = false;
                }
                lines.add(row(name, samples));
            }
        }
    }

    /// What the clients of programs saw, with the slowest operations if there are several.
    private static void calls(Result result, List<String> lines) {
        var measurements = result.measurements();
        var name = ProgramMetrics.CLIENT_LATENCY.key();
        if (!(measurements.get(name) instanceof Samples latency) || latency.isEmpty()) {
            return;
        }
        lines.add("");
        lines.add(row("", "n", "p50", "p99", "max"));
        lines.add(row(name, latency));
        var operations = new LinkedHashMap<String, Samples>();
        for (var operation : Tag.OPERATION.choices()) {
            var part = new Part(ProgramMetrics.CLIENT_LATENCY, Map.of(Tag.OPERATION, operation));
            if (measurements.get(part.name()) instanceof Samples samples && !samples.isEmpty()) {
                operations.put(operation, samples);
            }
        }
        operations.entrySet().stream()
                .sorted(Comparator.comparingLong(it -> -it.getValue().percentile(100)))
                .limit(operations.size() > 1 ? MAX_OPERATIONS : 0)
                .forEach(it -> lines.add(row("  " + it.getKey(), it.getValue())));
        var visibility = ProgramMetrics.VISIBILITY_LATENCY.key();
        if (measurements.get(visibility) instanceof Samples delays && !delays.isEmpty()) {
            lines.add(row(visibility, delays));
        }
        if (measurements.get(ProgramMetrics.SUCCESS_GAP.key()) instanceof Samples gaps) {
            lines.add(row(ProgramMetrics.SUCCESS_GAP.key(), gaps));
        }
        if (measurements.get(ProgramMetrics.ERROR_RATE.key()) instanceof Ratio errors
                && !errors.isEmpty()) {
            lines.add(
                    "  %-18s %s (%s of %s)"
                            .formatted(
                                    ProgramMetrics.ERROR_RATE.key(),
                                    Quantity.share(errors.share()),
                                    Quantity.count(errors.hits()),
                                    Quantity.count(errors.of(), "call")));
        }
    }

    /// The slowest methods, roles and measurements of entities.
    private static void entities(Result result, List<String> lines) {
        var parts = result.parts();
        for (var metric : EntityMetrics.values()) {
            var rows =
                    parts.getOrDefault(metric.key(), new LinkedHashMap<>()).entrySet().stream()
                            .filter(it -> !it.getValue().isEmpty())
                            .sorted(Comparator.comparingLong(it -> -it.getValue().percentile(100)))
                            .map(it ->
                                    row(
                                            "  "
                                                    + it.getKey()
                                                            .substring(
                                                                    it.getKey().indexOf(':') + 1),
                                            it.getValue()))
                            .toList();
            if (!rows.isEmpty()) {
                lines.addAll(List.of("", row(metric.key(), "n", "p50", "p99", "max")));
                rows.stream().limit(MAX_OPERATIONS).forEach(lines::add);
            }
            if (rows.size() > MAX_OPERATIONS) {
                lines.add("    and %s more in the report".formatted(rows.size() - MAX_OPERATIONS));
            }
        }
    }

    private static String row(String name, Samples samples) {
        return row(
                name,
                Quantity.count(samples.count()),
                time(samples, Statistic.p(50)),
                time(samples, Statistic.p(99)),
                time(samples, Statistic.Plain.MAX));
    }

    public static String time(Samples samples, Statistic statistic) {
        var value = samples.value(statistic);
        return value.isPresent() ? Quantity.time(Math.round(value.getAsDouble())) : "–";
    }

    private static String row(String name, String n, String p50, String p99, String max) {
        return String.format(Locale.ROOT, "  %-18s %8s %10s %10s %10s", name, n, p50, p99, max);
    }

    /// What went wrong, and how a scenario speaks of it.
    private static void found(
            Result result,
            List<UnexpectedFinding> found,
            boolean withSuspected,
            List<String> lines) {
        var suspected =
                result.findings().stream().filter(it -> withSuspected && !it.isCertain()).toList();
        if (found.isEmpty() && suspected.isEmpty()) {
            return;
        }
        lines.add("");
        boolean all =
                found.size() <= (result.programs().isPresent() ? MAX_FOUND_IN_PROGRAMS : MAX_FOUND);
        for (var one : found.subList(0, all ? found.size() : MAX_FOUND - 1)) {
            lines.add("  found  " + Quantity.inMilliseconds(one.sentence()));
            var asks = one.yamlToForbid().map(line -> "to fail on it: " + line + "   ").orElse("");
            lines.add("         " + asks + "to accept it: " + one.accepts());
        }
        if (!all) {
            lines.add(
                    "  … and %s more that no expectation covers"
                            .formatted(Quantity.count(found.size() - MAX_FOUND + 1)));
        }
        if (!suspected.isEmpty()) {
            var first = suspected.getFirst();
            var others =
                    suspected.stream()
                            .map(Finding::label)
                            .distinct()
                            .skip(1)
                            .map("; also "::concat);
            lines.add(
                    "  possibly  %s (%s)%s"
                            .formatted(
                                    Quantity.inMilliseconds(first.summary()),
                                    first.label(),
                                    others.collect(Collectors.joining())));
        }
    }

    private void judgements(List<Judgement> judgements, int most, SimTime end, List<String> lines) {
        boolean all = judgements.size() <= most;
        var shown = all ? judgements : judgements.subList(0, most - 1);
        int longest =
                shown.stream()
                        .mapToInt(judgement -> judgement.check().label().length())
                        .max()
                        .orElse(0);
        int width = Math.min(longest, MAX_NAME);
        for (var judgement : shown) {
            var answer = judgement.answer();
            var word =
                    judgement.is(CheckKind.TOLERATES) && answer == Answer.HELD
                            ? "– not required"
                            : String.format(
                                    Locale.ROOT, "%s %-12s", answer.mark(), Kind.name(answer));
            lines.add(
                    "  %s %s  %s"
                            .formatted(
                                    painted(answer, word),
                                    padded(judgement.check().label(), width),
                                    Quantity.inMilliseconds(
                                            judgement.remark()
                                                    + evidenceOfAbsence(judgement, end))));
        }
        if (!all) {
            lines.add("  … and " + more(judgements.subList(shown.size(), judgements.size())));
        }
    }

    private static String padded(String text, int width) {
        return text.length() <= width
                ? text + " ".repeat(width - text.length())
                : Printable.truncate(text, width - 1);
    }

    /// Such as `3 more violated, 12 more held`.
    private static String more(List<Judgement> judgements) {
        var parts = new ArrayList<String>();
        for (var answer : List.of(Answer.VIOLATED, Answer.INCONCLUSIVE, Answer.HELD)) {
            long count = judgements.stream().filter(j -> j.answer() == answer).count();
            if (count > 0) {
                parts.add(count + " more " + Kind.name(answer));
            }
        }
        return String.join(", ", parts);
    }

    private String painted(Answer answer, String text) {
        if (!colour) {
            return text;
        }
        int code =
                switch (answer) {
                    case HELD -> 32;
                    case VIOLATED -> 31;
                    case INCONCLUSIVE -> 33;
                };
        return "\u001b[1;" + code + "m" + text + "\u001b[0m";
    }

    /// Other results say themselves what they rest on.
    private static String evidenceOfAbsence(Judgement judgement, SimTime end) {
        return judgement.is(CheckKind.NEVER)
                ? judgement.watched().map(it -> "; watched " + it.describe(end)).orElse("")
                : "";
    }
}
