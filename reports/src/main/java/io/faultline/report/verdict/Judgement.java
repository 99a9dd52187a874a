package io.faultline.report.verdict;

import io.faultline.report.invariant.history.Anomaly;
import io.faultline.report.text.Printable;

import java.util.Collection;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/// What became of one expectation.
///
/// @param check what was expected
/// @param concern what it is about
/// @param answer what became of it
/// @param finding what was found, in one sentence without a full stop
/// @param witness the index in the trace of the first observation that violates it, if it is one
///   that does
/// @param hosts the hosts that it blames
/// @param anomaly the first anomaly that a check of the client history found
/// @param summary the finding without its details, for the first line of a verdict
public record Judgement(
        CheckId check,
        Concern concern,
        Answer answer,
        String finding,
        OptionalInt witness,
        Set<String> hosts,
        Optional<Anomaly> anomaly,
        String summary) {

    /// A judgement that no single observation led to.
    public Judgement(CheckId check, Concern concern, Answer answer, String finding) {
        this(check, concern, answer, finding, OptionalInt.empty());
    }

    /// A judgement that blames no host.
    public Judgement(
            CheckId check, Concern concern, Answer answer, String finding, OptionalInt witness) {
        this(check, concern, answer, finding, witness, Set.of(), Optional.empty(), finding);
    }

    public Judgement {
        hosts = Set.copyOf(hosts); // looked up, never iterated
        finding = Printable.sanitize(finding);
        summary = Printable.sanitize(summary);
        boolean isAboutTheRun = concern == Concern.COVERAGE || concern == Concern.COMPLETION;
        if (isAboutTheRun && answer == Answer.VIOLATED) {
            throw new IllegalArgumentException(
                    "a coverage or completion check must be held or inconclusive, but is violated: "
                            + check.name());
        }
    }

    /// Whether it says that the run has not shown what it should: a pass would be a vacuous one.
    public boolean isVacuous() {
        return concern == Concern.COVERAGE && answer == Answer.INCONCLUSIVE;
    }

    /// Such as `max-concurrent-recoveries` or `suspicion.latency p99<2600ms`.
    public String name() {
        return check.name();
    }

    public boolean is(CheckKind kind) {
        return check.kind() == kind;
    }

    /// The same result, blaming some hosts.
    public Judgement about(Collection<String> blamed) {
        return new Judgement(
                check, concern, answer, finding, witness, Set.copyOf(blamed), anomaly, summary);
    }

    /// The same result with the anomaly behind it, whose hosts it blames.
    public Judgement showing(Anomaly found) {
        return new Judgement(
                check,
                concern,
                answer,
                finding,
                witness,
                found.hosts(),
                Optional.of(found),
                summary);
    }

    /// The same result with more or fewer details. Its summary stays.
    public Judgement withFinding(String other) {
        return new Judgement(check, concern, answer, other, witness, hosts, anomaly, summary);
    }

    public Judgement withSummary(String other) {
        return new Judgement(check, concern, answer, finding, witness, hosts, anomaly, other);
    }

    /// The same check, left undecided for a reason.
    public Judgement inconclusive(String reason) {
        return new Judgement(check, concern, Answer.INCONCLUSIVE, reason);
    }

    /// What was found, without the name of what was expected if it begins with that: for those who
    /// show the name beside it.
    public String remark() {
        var prefix = name() + ", ";
        return finding.startsWith(prefix) ? finding.substring(prefix.length()) : finding;
    }
}
