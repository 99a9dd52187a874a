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
    private final List<Omen> omens = new ArrayList<>();
    private final List<Omen> all = new ArrayList<>(); // that are planned, foreseen or not
    private int failures;
    private long last;
    private boolean hasStarted;

    /// A prediction that a node's machine will fail.
    ///
    /// @param from when the prediction becomes visible
    /// @param until when the machine is predicted to fail
    /// @param failure the failure; for a false alarm, one that never happens
    private record Omen(Node node, long from, long until, UpcomingFailure failure) {

        boolean isSeen(Node by, long now) {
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
    public UpcomingFailure expect(long at, List<Node> victims) {
        var failure = new UpcomingFailure();
        last = Math.max(last, at);
        for (var node : victims) {
            all.add(new Omen(node, Math.max(0, at - settings.horizon().toNanos()), at, failure));
            failures++;
            if (Kronos.random("prediction/recall").nextBoolean(settings.recall().value())) {
                omens.add(new Omen(node, Math.max(0, at - lead()), at, failure));
            }
        }
        return failure;
    }

    private long lead() {
        long lead = settings.lead().sampleNanos(Kronos.random("prediction/lead"));
        return Math.min(lead, settings.horizon().toNanos());
    }

    /// Generates the false alarms, on random nodes at random times before the last failure.
    void start() {
        hasStarted = true;
        var chance = Kronos.random("prediction/false");
        double each = settings.falseAlarms();
        for (int failure = 0; failure < failures; failure++) {
            int alarms = (int) each + (chance.nextBoolean(each - (int) each) ? 1 : 0);
            for (int i = 0; i < alarms; i++) {
                long from = (long) (chance.nextUniform() * last);
                var node = nodes.get(chance.nextInt(nodes.size()));
                omens.add(new Omen(node, from, from + lead(), new UpcomingFailure()));
            }
        }
    }

    /// The currently predicted failures of a node's machine.
    List<UpcomingFailure> foreseen(Node node) {
        return seen(omens, node);
    }

    /// The actual failures of a node's machine within the horizon (ground truth).
    List<UpcomingFailure> coming(Node node) {
        return seen(all, node);
    }

    private static List<UpcomingFailure> seen(List<Omen> omens, Node node) {
        long now = Kronos.currentTime();
        return omens.stream()
                .filter(omen -> omen.isSeen(node, now))
                .map(Omen::failure)
                .filter(failure -> !failure.isAvoidedBy(node))
                .toList();
    }
}
