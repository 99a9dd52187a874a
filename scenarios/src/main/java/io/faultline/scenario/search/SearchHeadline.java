package io.faultline.scenario.search;

import io.faultline.report.Conclusion;
import io.faultline.report.program.Excerpts;
import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.RunRecord;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The first line of a search's summary: the overall result, and the most severe thing that went
/// wrong.
record SearchHeadline(SearchReport report) {

    private static final int MAX_REASON_LENGTH = 160;

    String text() {
        var reason =
                reason().or(() ->
                                report.triedShare()
                                        .filter(TriedShare::isOpen)
                                        .map(it -> "only " + it.describe()))
                        .map(Printable::sanitize)
                        .map(Quantity::inMilliseconds)
                        .map(it -> ": " + Excerpts.truncateAtWord(it, MAX_REASON_LENGTH));
        var others =
                violatedChecks().stream()
                        .skip(1)
                        .map(it -> "'" + Printable.sanitize(it) + "'")
                        .toList();
        return status()
                + "  "
                + subject()
                + reason.orElse("")
                + (others.isEmpty() ? "" : "; also violated: " + String.join(", ", others));
    }

    String status() {
        return report.conclusion().status().name();
    }

    /// The name of the scenario, and any qualification of the result.
    String subject() {
        var qualifiers = new ArrayList<String>();
        if (report.isSafetyOnly()) {
            qualifiers.add("safety only");
        }
        if (!report.hints().isEmpty()) {
            qualifiers.add(Quantity.count(report.hints().size(), "hint"));
        }
        return nameAndExtent()
                + (qualifiers.isEmpty() ? "" : " (" + String.join(", ", qualifiers) + ")");
    }

    private String nameAndExtent() {
        var name = report.plan().scenario().name();
        if (report.conclusion().status() == Conclusion.Status.INTERRUPTED) {
            return name + ", " + new SearchConclusion(report).ofRuns().status().word() + " so far";
        }
        if (report.outsideEvents().buildChange().isPresent()
                && report.conclusion().reason().isEmpty()) {
            return name + ", whose build changed";
        }
        long planned = report.plan().seeds().count();
        if (report.ending() == Campaign.Ending.BUDGET && planned < Long.MAX_VALUE) {
            return "%s, only %s of %s"
                    .formatted(
                            name,
                            Quantity.count(report.summary().runCount()),
                            Quantity.count(planned, "seed"));
        }
        return name + (report.hasSingleSeed() ? ", one seed only" : "");
    }

    /// Empty if nothing went wrong.
    Optional<String> reason() {
        if (report.conclusion().reason().isPresent()) {
            return report.conclusion().reason();
        }
        var ofRuns = new SearchConclusion(report).ofRuns();
        if (ofRuns.reason().isPresent()) {
            return ofRuns.reason();
        }
        if (report.summary().failureCount() > 0
                && ofRuns.exitCode() == report.summary().exitCode()) {
            return mostSevereGroup();
        }
        for (var failure : report.uncounted()) {
            if (failure.exitCode() == ofRuns.exitCode()) {
                return Optional.of(describe(SearchSummary.Group.of(failure)));
            }
        }
        if (report.baseline().isPresent()) {
            return report.baseline().map(it -> "without faults, " + it.finding());
        }
        if (ofRuns.status() == Conclusion.Status.FINDINGS) {
            return mostSevereFinding();
        }
        var summary = report.summary();
        if (report.allowsVacuous() && !ofRuns.hasPassed() && summary.vacuous() > 0) {
            // The largest group may be one that the option accepts.
            return Optional.of(
                    "--allow-vacuous accepts only %s of %s"
                            .formatted(
                                    Quantity.count(summary.vacuous()),
                                    Quantity.count(
                                            summary.runCount(Verdict.INCONCLUSIVE),
                                            "inconclusive run")));
        }
        var untested = ofRuns.hasPassed() ? acceptedRuns() : mostSevereGroup();
        return untested.or(this::unsatisfiedAssertion).or(this::mostSevereFinding);
    }

    /// What the runs that `--allow-vacuous` has accepted did not test.
    private Optional<String> acceptedRuns() {
        var summary = report.summary();
        return report.failureGroups().stream()
                .findFirst()
                .map(it ->
                        it.getValue().findings().sequencedKeySet().stream()
                                .findFirst()
                                .orElse("anything"))
                .map(check ->
                        "--allow-vacuous accepts %s of %s that left a check untested, such as '%s'"
                                .formatted(
                                        Quantity.count(summary.vacuous()),
                                        Quantity.count(summary.runCount(), "run"),
                                        check));
    }

    /// The names of the checks that some run violated, the most severe first.
    List<String> violatedChecks() {
        return report.failureGroups().stream()
                .map(Map.Entry::getValue)
                .filter(it ->
                        it.exitCode() != Verdict.INCONCLUSIVE
                                && it.exitCode() != RunRecord.NOT_REPEATABLE
                                && it.exitCode() != RunRecord.BROKEN_DOWN
                                && !it.findings().isEmpty())
                .map(it -> it.findings().firstEntry().getKey())
                .distinct()
                .toList();
    }

    private Optional<String> mostSevereGroup() {
        return report.failureGroups().stream().findFirst().map(it -> describe(it.getValue()));
    }

    /// The name of a check says what is expected, so on its own it would read as good news.
    private static String describe(SearchSummary.Group group) {
        var seed = "seed " + group.seed();
        var first = group.findings().firstEntry();
        if (first == null) {
            return seed + " checked nothing";
        }
        var check = first.getKey();
        var finding = first.getValue();
        return switch (group.exitCode()) {
            case RunRecord.NOT_REPEATABLE -> finding;
            case RunRecord.BROKEN_DOWN -> seed + " ended with an error: " + finding;
            case Verdict.INCONCLUSIVE ->
                    "%s is inconclusive on '%s': %s".formatted(seed, check, finding);
            default -> "%s violates '%s': %s".formatted(seed, check, finding);
        };
    }

    private Optional<String> unsatisfiedAssertion() {
        return report.summary().assertions().unsatisfied().stream()
                .findFirst()
                .map(it ->
                        "no run satisfied '"
                                + it
                                + "'"
                                + (CheckKind.SAME_EFFECTS.equals(it) && report.guided().isEmpty()
                                        ? ", which needs 'search --guided'"
                                        : ""));
    }

    private Optional<String> mostSevereFinding() {
        var findings = report.unexpectedFindings();
        var others =
                findings.size() > 1
                        ? " and " + Quantity.count(findings.size() - 1, "other finding")
                        : "";
        return findings.stream()
                .findFirst()
                .map(it -> "no check failed, but the search found " + it.getKey() + others);
    }
}
