package io.faultline.scenario.tune;

import io.faultline.model.RecordCopier;
import io.faultline.model.detector.Probe;
import io.faultline.report.json.JsonObject;
import io.faultline.scenario.Scenario;

import java.util.List;
import java.util.Optional;

/// The timeouts that the data allow for a goal, and what follows for the current one.
///
/// @param objection why the real system does not accept the current value
/// @param possible the shortest whose interval reaches the goal
/// @param proven the shortest whose whole interval meets the goal; for downtime, the one whose
///   upper bound is least
/// @param limit what keeps the proven one from being shorter, or else a longer one from being tried
/// @param shown in ascending order
public record TimeoutAnswer(
        String path,
        TimeoutGoal goal,
        Trial current,
        Optional<String> objection,
        Optional<Trial> possible,
        Optional<Trial> proven,
        Optional<String> limit,
        List<Trial> shown) {

    /// The margin of an answer is shown for durations that are longer by this factor.
    static final double SLOWDOWN = 1.5;

    /// The coarsest step of the grid, and so the least gain that is worth a change.
    private static final double STEP = 1.1;

    /// Retries that add more load than this share are a price of a shorter timeout.
    private static final double NOTICEABLE_LOAD = 0.01;

    /// One value of the timeout.
    ///
    /// @param figure in the goal's unit
    record Trial(long nanos, Scenario scenario, Forecast forecast, Estimate figure) {
        String text() {
            return TimeoutGrid.text(nanos);
        }
    }

    Verdict verdict() {
        if (possible.isEmpty()) {
            return Verdict.UNREACHED;
        }
        if (objection.isEmpty() && isCurrentBest()) {
            return Verdict.TODAY;
        }
        if (proven.isEmpty() || objection.isEmpty() && !isProvenBetter(proven.get())) {
            return Verdict.UNSURE;
        }
        return meetsGoal(current) && addedLoad(proven.get()) > NOTICEABLE_LOAD
                ? Verdict.MIXED
                : Verdict.BETTER;
    }

    private boolean meetsGoal(Trial trial) {
        return trial.figure().high() <= goal.allowed();
    }

    private boolean isCurrentBest() {
        if (!meetsGoal(current) || proven.isEmpty()) {
            return meetsGoal(current);
        }
        return goal instanceof TimeoutGoal.Downtime
                ? current.figure().high() <= STEP * proven.get().figure().high()
                : waitOf(current) <= STEP * waitOf(proven.get());
    }

    /// What a shorter timeout shortens. That of a probe is a small part of its detection.
    private static long waitOf(Trial trial) {
        var detector = trial.scenario().protocol().detector().filter(Probe.class::isInstance);
        return detector.map(it -> it.detection().toNanos()).orElse(trial.nanos());
    }

    /// The current value must be known to meet the goal with time to spare, or known to miss it.
    private boolean isProvenBetter(Trial other) {
        return goal instanceof TimeoutGoal.Downtime
                ? other.figure().high() < current.figure().low()
                : meetsGoal(current) || current.figure().low() > goal.allowed();
    }

    /// The largest share by which the retries of a value may add to the current load.
    double addedLoad(Trial other) {
        return attempts(other).high() / attempts(current).high() - 1;
    }

    /// The mean number of attempts of a request.
    Estimate attempts(Trial trial) {
        return goal instanceof TimeoutGoal.Share
                ? ClosedForms.attempts(trial.scenario())
                : Estimate.exactly(1);
    }

    /// Whether the current value may meet the goal, and nothing is known to be better.
    boolean keepsCurrent() {
        return verdict() == Verdict.TODAY
                || verdict() == Verdict.UNSURE
                        && objection.isEmpty()
                        && current.figure().low() <= goal.allowed();
    }

    /// The value to deploy; empty if none can be advised.
    Optional<Trial> advised() {
        return keepsCurrent() ? Optional.of(current) : proven;
    }

    /// The value whose figures are given.
    Trial subject() {
        return advised().orElse(current);
    }

    /// The value that whole runs try beside the current one, as `--vary` takes it.
    public String axis() {
        return path + "=" + subject().text();
    }

    /// The same, if whole runs speak against the advised value.
    TimeoutAnswer withdrawn(Estimate counted, String reason) {
        var trial = subject();
        var corrected = new Trial(trial.nanos(), trial.scenario(), trial.forecast(), counted);
        var others = shown.stream().map(it -> it.equals(trial) ? corrected : it).toList();
        return RecordCopier.in(
                this,
                "proven",
                Optional.empty(),
                "current",
                trial.equals(current) ? corrected : current,
                "shown",
                others,
                "limit",
                Optional.of(reason));
    }

    JsonObject json() {
        return new JsonObject()
                .with("setting", path)
                .with("goal", goal.toString())
                .with("current", current.nanos())
                .with("advised", advised().map(Trial::nanos))
                .with("shortestPossible", possible.map(Trial::nanos))
                .with("shortestProven", proven.map(Trial::nanos))
                .with(
                        "values",
                        shown.stream()
                                .map(it ->
                                        new JsonObject()
                                                .with("value", it.nanos())
                                                .with("estimate", it.figure().value())
                                                .with("low95", it.figure().low())
                                                .with("high95", it.figure().high())));
    }
}
