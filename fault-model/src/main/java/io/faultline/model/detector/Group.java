package io.faultline.model.detector;

import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.PartitionId;

import java.util.List;

/// The members of a group that look after each other, by their numbers from 0: where they live, and
/// for which partitions they speak. The last one lives on the coordinator's node and speaks for
/// none.
final class Group {

    private final List<Seat> seats;
    private final int[] members;

    /// A member.
    ///
    /// @param name what it is called in the trace
    record Seat(String name, Node host, List<PartitionId> partitions) {}

    /// @param partitions how many there are in all
    Group(List<Seat> seats, int partitions) {
        this.seats = List.copyOf(seats);
        this.members = new int[partitions];
        for (int member = 0; member < seats.size(); member++) {
            for (var partition : seats.get(member).partitions()) {
                members[partition.rank()] = member;
            }
        }
    }

    int size() {
        return seats.size();
    }

    /// How many partitions they speak for.
    int partitions() {
        return members.length;
    }

    Seat seat(int member) {
        return seats.get(member);
    }

    /// The member that speaks for a partition.
    int of(PartitionId partition) {
        return members[partition.rank()];
    }

    /// Whether a member begins with this partition, of all for which it speaks.
    boolean beginsWith(int member, PartitionId partition) {
        var own = seats.get(member).partitions();
        return !own.isEmpty() && own.getFirst().equals(partition);
    }

    /// The partition that a message between members is about: one of whom it is for, or of whom it
    /// is from if that has none.
    PartitionId about(int to, int from) {
        for (int member : new int[] {to, from, seats.size() - 2}) {
            if (!seats.get(member).partitions().isEmpty()) {
                return seats.get(member).partitions().getFirst();
            }
        }
        throw new IllegalStateException("a group without shards has no messages");
    }
}
