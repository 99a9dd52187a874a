package io.faultline.report.diagnosis;

import io.faultline.model.cluster.NetworkPartitionState;
import io.faultline.report.timeline.HostStatus;
import io.faultline.report.timeline.RunTimeline;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;

/// Follows how many replicas of a group are up and can be reached by one of them. A change of a
/// host costs the same however large the group is.
final class GroupConnectivity {
    private static final int NO_SIDE = -1;

    private final RunTimeline timeline;
    private final Map<String, Member> members = new HashMap<>(); // the order does not matter

    /// Null while the network is whole.
    private NetworkPartitionState partition;

    private int[] upBySide;
    private int up;

    private static final class Member {
        boolean isUp;
        int side = NO_SIDE;
    }

    private GroupConnectivity(RunTimeline timeline, List<String> group) {
        this.timeline = timeline;
        group.forEach(it -> members.put(it, new Member()));
    }

    /// Gives a reader that number at each time at which a host, a fault or the network changed.
    static void follow(RunTimeline timeline, List<String> group, ObjIntConsumer<Long> reader) {
        var state = new GroupConnectivity(timeline, group);
        var changes = timeline.changes();
        int next = 0;
        for (var time : timeline.changeTimes()) {
            state.divide(timeline.networkPartitionAt(time).orElse(null));
            while (next < changes.size() && changes.get(next).since() <= time) {
                state.apply(changes.get(next++));
            }
            reader.accept(
                    time,
                    state.partition == null
                            ? state.up
                            : state.partition.mostConnected(state.upBySide, state.up));
        }
    }

    private void divide(NetworkPartitionState now) {
        if (now == partition) {
            return;
        }
        partition = now;
        members.values().forEach(it -> it.side = NO_SIDE);
        upBySide = new int[now == null ? 0 : now.sides().size()];
        for (int side = 0; side < upBySide.length; side++) {
            for (var node : now.sides().get(side)) {
                var member = members.get(node.name());
                if (member != null) {
                    member.side = side;
                    upBySide[side] += member.isUp ? 1 : 0;
                }
            }
        }
    }

    private void apply(HostStatus status) {
        var member = members.get(status.host());
        if (member == null || member.isUp == timeline.isUp(status)) {
            return;
        }
        member.isUp = !member.isUp;
        int change = member.isUp ? 1 : -1;
        up += change;
        if (member.side != NO_SIDE) {
            upBySide[member.side] += change;
        }
    }
}
