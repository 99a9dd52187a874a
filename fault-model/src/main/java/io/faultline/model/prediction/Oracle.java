package io.faultline.model.prediction;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.cluster.Node;

import java.util.ArrayList;
import java.util.List;

/// An idealised failure predictor that reads the scenario's planned machine failures. It misses
/// some of them and raises false alarms, so as to match the configured recall and precision.
public final class Oracle {

    private final Prediction settings;
    private final List<Node> nodes;
    private final List<Omen> predictions = new ArrayList<>();
    private final List<Omen> actualFailures =
            new ArrayList<>(); // that are planned, foreseen or not
    private int plannedFailureCount;
    private long lastFailureAt;
    private boolean hasStarted;

    /// A prediction that a node's machine will fail.
    ///
    /// @param from when the prediction becomes visible
    /// @param until when the machine is predicted to fail
    /// @param failure the failure; for a false alarm, one that never happens
    private record Omen(Node node, long from, long until, UpcomingFailure failure) {

        boolean isVisibleTo(Node by, long now) {
            return node == by && from <= now && now < until;
        }
    }

    Oracle(Prediction settings, List<Node> nodes) {
        this.settings = settings;
        this.nodes = nodes;
    }

    /// Whether the run has started, after which no more failures can be registered.
    public boolean hasStarted() {
        return hasStarted;
    }

    /// Registers a planned failure of the machines of some nodes.
    public UpcomingFailure registerFailure(long at, List<Node> victims) {
        var failure = new UpcomingFailure();
        lastFailureAt = Math.max(lastFailureAt, at);
        for (var node : victims) {
            actualFailures.add(
                    new Omen(node, Math.max(0, at - settings.horizon().toNanos()), at, failure));
            plannedFailureCount++;
            if (Kronos.random("prediction/recall").nextBoolean(settings.recall().value())) {
                predictions.add(new Omen(node, Math.max(0, at - sampleLeadTime()), at, failure));
            }
        }
        return failure;
    }

    private long sampleLeadTime() {
        long lead = settings.lead().sampleNanos(Kronos.random("prediction/lead"));
        return Math.min(lead, settings.horizon().toNanos());
    }

    /// Generates the false alarms, on random nodes at random times before the last failure.
    void start() {
        hasStarted = true;
        var chance = Kronos.random("prediction/false");
        double each = settings.falseAlarmsPerFailure();
        for (int failure = 0; failure < plannedFailureCount; failure++) {
            int alarms = (int) each + (chance.nextBoolean(each - (int) each) ? 1 : 0);
            for (int i = 0; i < alarms; i++) {
                long from = (long) (chance.nextUniform() * lastFailureAt);
                var node = nodes.get(chance.nextInt(nodes.size()));
                predictions.add(
                        new Omen(node, from, from + sampleLeadTime(), new UpcomingFailure()));
            }
        }
    }

    /// The currently predicted failures of a node's machine.
    List<UpcomingFailure> predictedFailures(Node node) {
        return visibleFailures(predictions, node);
    }

    /// The actual failures of a node's machine within the horizon (ground truth).
    List<UpcomingFailure> failuresWithinHorizon(Node node) {
        return visibleFailures(actualFailures, node);
    }

    private static List<UpcomingFailure> visibleFailures(List<Omen> omens, Node node) {
        long now = Kronos.currentTime();
        return omens.stream()
                .filter(omen -> omen.isVisibleTo(node, now))
                .map(Omen::failure)
                .filter(failure -> !failure.isAvoidedBy(node))
                .toList();
    }
}
