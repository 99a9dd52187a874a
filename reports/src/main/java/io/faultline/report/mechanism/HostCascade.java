package io.faultline.report.mechanism;

import static io.faultline.report.text.Quantity.time;

import io.faultline.model.history.AttemptSeries.Attempt;
import io.faultline.report.diagnosis.FailureChain;
import io.faultline.report.diagnosis.FailureChain.HostFailure;

import java.time.Duration;
import java.util.Optional;

/// The mechanism of a cascade among entities: the first failure with the commonest symptom.
record HostCascade(HostRun run, FailureChain.Chain chain) {

    /// The load and the RPCs of a host are read for this long before it failed.
    private static final long WINDOW_NANOS = Duration.ofSeconds(5).toNanos();

    /// A smaller rise of the load may be chance.
    private static final double RISEN = 1.2;

    Optional<Mechanism> explain() {
        var alike = Sample.commonest(chain.failures(), HostFailure::symptom);
        var first = alike.getFirst();
        return switch (first.symptom()) {
            case DECLARED ->
                    Optional.of(
                            new Declarations(run, run.readBeliefs())
                                    .explain(alike.stream().map(HostFailure::entry).toList()));
            case TIMEOUTS -> overloaded(first).map(it -> it.naming(first.host()));
            case EXIT, HEALTH_CHECK -> exited(first).map(it -> it.naming(first.host()));
        };
    }

    private Optional<Mechanism> exited(HostFailure failure) {
        var why =
                Exits.afterTimeout(run, failure.entry())
                        .or(() -> Exits.statedReason(run, failure.entry()));
        if (why.isEmpty()) {
            return underLoad(failure);
        }
        return Optional.of(
                risenLoad(failure)
                        .map(it -> Mechanism.of(it + ".", why.get()))
                        .orElse(Mechanism.of(why.get())));
    }

    private Optional<Mechanism> overloaded(HostFailure failure) {
        var attempts =
                run.attempts(
                        it -> it.callee().equals(failure.host()),
                        failure.from().nanos(),
                        failure.to().nanos());
        var abandoned = HostRun.abandoned(attempts);
        var late = HostRun.lateReplyNanos(attempts);
        if (abandoned.isEmpty() || late.isEmpty()) {
            return underLoad(failure);
        }
        var slow =
                "took %s to reply (median), beyond its callers' timeout of %s."
                        .formatted(
                                time(late.getAsLong()),
                                time(
                                        Sample.median(
                                                abandoned.stream()
                                                        .mapToLong(Attempt::latencyNanos))));
        return Optional.of(
                risenLoad(failure)
                        .map(it -> Mechanism.of(it + ".", "It then " + slow))
                        .orElse(Mechanism.of(failure.host() + " " + slow)));
    }

    private Optional<Mechanism> underLoad(HostFailure failure) {
        return risenLoad(failure).map(it -> Mechanism.of("%s, and %s.".formatted(it, failure)));
    }

    /// The rate of RPCs to a host between the fault and its failure, against that before the fault.
    private Optional<String> risenLoad(HostFailure failure) {
        var fault =
                run.timeline().faults().stream()
                        .filter(it -> chain.fault().equals(Optional.of(it.entry())))
                        .findFirst();
        if (fault.isEmpty()) {
            return Optional.empty();
        }
        long onset = fault.get().from();
        long failed = failure.from().nanos();
        double before = perSecond(failure.host(), Math.max(0, onset - WINDOW_NANOS), onset);
        double after = perSecond(failure.host(), Math.max(onset, failed - WINDOW_NANOS), failed);
        return before > 0 && after >= RISEN * before
                ? Optional.of(
                        "After %s, %s got %s its earlier rate of requests"
                                .formatted(
                                        HostRun.describe(fault.get()),
                                        failure.host(),
                                        Wording.times(after / before)))
                : Optional.empty();
    }

    private double perSecond(String host, long from, long to) {
        return to > from
                ? run.attempts(it -> it.callee().equals(host), from, to).size() * 1e9 / (to - from)
                : 0;
    }
}
