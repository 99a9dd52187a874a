package io.faultline.model.leadership;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Definition;
import io.faultline.model.PartContext;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Turn;
import io.faultline.model.membership.LeaderOrder;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;

/// Leadership derived from the agreed membership view: the first member of the view leads, so
/// members with the same view agree on the leader without a vote. Requires a failure detector that
/// produces views.
@Definition("the first member in the agreed membership view")
public record ViewOrder(
        @Setting(value = "which member of a view comes first", byDefault = "ring-hash")
                Precedence order,
        @Setting(
                        value =
                                "with `election`, the minimum time between elections; with"
                                    + " `ring-election`, how long members wait for a leader before"
                                    + " they retry",
                        byDefault = "500ms")
                Duration pause,
        @Setting(
                        value =
                                "whether a leader steps down while it considers at least half of"
                                        + " the view to be down",
                        byDefault = "true")
                boolean majority,
        @Setting("a registry through which members share what runs on their nodes; default: none")
                Optional<Registry> registry,
        @Setting("a committee of members that votes on proposals on behalf of all; default: none")
                Optional<Committee> committee,
        @Setting(value = "how a new leader obtains the state that it needs", byDefault = "{}")
                Handover handover)
        implements Leadership {

    public ViewOrder {
        Require.notNegative("pause", pause);
    }

    /// Creates one member's rule for picking the leader.
    ViewLeaderRule newLeaderRule() {
        return switch (order) {
            case RING_HASH -> new ViewLeaderRule.First(LeaderOrder.RING_HASH);
            case SORTED_ID -> new ViewLeaderRule.First(LeaderOrder.SORTED_ID);
            case ELECTION -> new ViewLeaderRule.Elected(pause.toNanos());
            case RING_ELECTION -> new ViewLeaderRule.Found();
        };
    }

    /// Counts from the next view; the time to install that view depends on the detector.
    @Override
    public Duration maxLeaderlessTime() {
        return pause.plus(handover.maxDuration());
    }

    @Override
    public void install(PartContext context) {
        var delegates = new ArrayList<Delegate>();
        committee.ifPresent(decides ->
                context.members()
                        .forEach(node ->
                                delegates.add(
                                        context.house(new Delegate(node, decides, delegates)))));
        new ElectionGroup(
                context,
                handover,
                Optional.empty(),
                (node, members) -> new Heir(node, this, members));
        context.onStart(() ->
                delegates.forEach(delegate ->
                        Kronos.after(0, Turn.DELIVERY.ofNobody(), () -> delegate.start())));
    }
}
