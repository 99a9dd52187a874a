package io.faultline.scenario.remedy;

import io.faultline.report.impact.ImpactWording;
import io.faultline.report.text.Quantity;
import io.faultline.report.text.ShellWords;
import io.faultline.scenario.format.Names;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The sentences about [Remedies], for the terminal and for pages.
///
/// @param replay the command that reproduces the failure
public record RemedyWording(Remedies remedies, String replay) {

    private static final int MAX_NAMES = 5;

    /// Such as `protocol.recovery.spread: 2 → 4 (with this seed, at least 3)`.
    public String change(Proposal proposal) {
        var changes =
                proposal.settings().stream()
                        .map(it -> it.path() + ": " + it.from().orElse("not set") + " → " + it.to())
                        .collect(Collectors.joining(", and "));
        if (proposal.threshold().isEmpty()) {
            return changes;
        }
        var threshold = proposal.threshold().get();
        return "%s (this seed needs %s %s)"
                .formatted(
                        changes, threshold.isMinimum() ? "at least" : "at most", threshold.value());
    }

    /// One line for each setting that the reference describes.
    public List<String> meanings(Proposal proposal) {
        return proposal.settings().stream()
                .map(Proposal.Setting::meaning)
                .filter(it -> !it.isEmpty())
                .toList();
    }

    public String effect(Proposal proposal) {
        var text =
                "prevents it with these faults on "
                        + Quantity.count(proposal.seeds(), "fresh seed")
                        + proposal.measured().stream()
                                .map("; "::concat)
                                .collect(Collectors.joining());
        if (proposal.availability().isEmpty()
                || remedies.availability().isEmpty()
                || proposal.availability().equals(remedies.availability())) {
            return text;
        }
        return "%s; %s %s → %s"
                .formatted(
                        text,
                        remedies.isAvailabilityOfCalls() ? "successful calls" : "availability",
                        ImpactWording.formatPercent(remedies.availability().get()),
                        ImpactWording.formatPercent(proposal.availability().get()));
    }

    public String price(Proposal proposal) {
        if (!proposal.prices().isEmpty()) {
            return proposal.prices().stream().map(Price::text).collect(Collectors.joining("; "));
        }
        return proposal.compared().isEmpty()
                ? "not looked for"
                : "none in " + String.join(", ", proposal.compared()) + "; no other was looked for";
    }

    public String command(Proposal proposal) {
        return replay
                + proposal.settings().stream()
                        .map(it -> " --set " + ShellWords.quoted(it.path() + "=" + it.to()))
                        .collect(Collectors.joining());
    }

    /// What else was found, and what was tried.
    public List<String> remarks() {
        var recurrence = remedies.recurrence();
        if (!recurrence.suffices()) {
            return List.of(
                    remedies.isComplete()
                            ? tooRare(recurrence)
                            : "the budget ran out before any setting was tried; raise --budget");
        }
        var lines = new ArrayList<String>();
        if (remedies.proposals().isEmpty()) {
            lines.add(
                    remedies.unconfirmed().isEmpty()
                            ? "no change that was tried prevents it and leaves the system healthy"
                            : "the budget ran out before a change was confirmed");
            for (var limit : remedies.limits()) {
                lines.add(
                        ("no legal value suffices: %s; the problem is the disk, the network or"
                                        + " whatever else stalls the nodes")
                                .formatted(limit));
            }
        }
        addNames(
                (remedies.proposals().isEmpty() ? "these" : "also")
                        + " prevent it with this seed, but are not confirmed: ",
                remedies.unconfirmed(),
                lines);
        addNames(
                "these prevent it with this seed, but not with others: ",
                remedies.refuted(),
                lines);
        var effort = remedies.effort();
        lines.add(
                "tried %s, of which %s affected the run%s, in %s with the same faults%s"
                        .formatted(
                                Quantity.count(effort.settings(), "setting"),
                                Quantity.count(effort.effective()),
                                effort.pairs() == 0
                                        ? ""
                                        : ", and " + Quantity.count(effort.pairs(), "pair"),
                                Quantity.count(effort.runs(), "run"),
                                remedies.isComplete()
                                        ? ""
                                        : "; to try more, give a longer --budget"));
        return lines;
    }

    private static String tooRare(Remedies.Recurrence recurrence) {
        return "no setting was tried: these faults repeat the failure with %s of %s, so any change could hide it by chance; explain the scenario that shrink writes, or test your fix with search"
                .formatted(
                        Quantity.count(recurrence.failures()),
                        Quantity.count(recurrence.seeds(), "fresh seed"));
    }

    private static void addNames(String label, List<String> names, List<String> lines) {
        if (!names.isEmpty()) {
            lines.add(label + Names.abbreviated(names, MAX_NAMES));
        }
    }
}
