package io.faultline.scenario.search;

import io.faultline.report.program.Excerpts;
import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.RunRecord;

import java.util.Optional;

/// The first line of a search's summary: the overall result, and the most severe thing that went
/// wrong.
record SearchHeadline(SearchReport report) {

    private static final int MAX_REASON_LENGTH = 160;

    String text() {
        var reason =
                reason().map(Printable::sanitize)
                        .map(Quantity::inMilliseconds)
                        .map(it -> ": " + Excerpts.truncateAtWord(it, MAX_REASON_LENGTH));
        return status() + "  " + subject() + reason.orElse("");
    }

    /// An interrupted search is never `CLEAN`.
    String status() {
        if (report.hasFailures()) {
            return "FAILURES";
        }
        if (report.ending() == Campaign.Ending.INTERRUPTED) {
            return "INTERRUPTED";
        }
        return report.exitCode() == Verdict.ALL_HELD ? "CLEAN" : "INCONCLUSIVE";
    }

    /// The name of the scenario, and any qualification of the result.
    String subject() {
        var name = report.plan().scenario().name();
        if (report.ending() == Campaign.Ending.INTERRUPTED) {
            var soFar = report.exitCode() == Verdict.ALL_HELD ? "clean" : "inconclusive";
            return name + ", " + (report.hasFailures() ? "interrupted" : soFar + " so far");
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
    private Optional<String> reason() {
        if (report.summary().failureCount() > 0) {
            return mostSevereGroup();
        }
        return report.baseline()
                .map(it -> "without faults, " + it.finding())
                .or(this::mostSevereGroup)
                .or(this::unsatisfiedAssertion)
                .or(this::mostSevereFinding);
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
                .map(it -> "no run satisfied '" + it + "'");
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
