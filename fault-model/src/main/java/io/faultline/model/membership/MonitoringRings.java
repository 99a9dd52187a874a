package io.faultline.model.membership;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.stream.IntStream;

/// The monitoring topology of the Fireflies membership protocol: several rings, each a different
/// pseudorandom permutation of all possible members. On each ring, a member monitors its successor
/// in the current view.
///
/// With 2t + 1 rings, a member has that many monitors, of which t may fail or lie.
///
/// Follows [Delos](https://github.com/Hellblazer/Delos/blob/main/fireflies/README.md), which is
/// based on _Fireflies: A Secure and Scalable Membership and Gossip Service_.
public final class MonitoringRings {

    private final int[][] memberOrderByRing;
    private final int[][] positions;

    /// @param size the number of possible members
    /// @param seed determines the permutations
    public MonitoringRings(int size, int rings, long seed) {
        memberOrderByRing = new int[rings][];
        positions = new int[rings][size];
        for (int ring = 0; ring < rings; ring++) {
            long salt = Hash.of(seed, ring);
            var order = new ArrayList<Integer>(size);
            IntStream.range(0, size).forEach(order::add);
            order.sort(
                    Comparator.<Integer>comparingLong(member -> Hash.of(salt, member))
                            .thenComparing(Comparator.naturalOrder()));
            memberOrderByRing[ring] = order.stream().mapToInt(Integer::intValue).toArray();
            for (int place = 0; place < size; place++) {
                positions[ring][memberOrderByRing[ring][place]] = place;
            }
        }
    }

    /// The number of rings.
    public int ringCount() {
        return memberOrderByRing.length;
    }

    /// Returns the member that `by` monitors on a ring, or -1 if the view has no other member.
    public int monitoredMember(int ring, int by, MembershipView view) {
        var order = memberOrderByRing[ring];
        int place = positions[ring][by];
        for (int passed = 1; passed < order.length; passed++) {
            place = (place + 1) % order.length;
            if (view.contains(order[place])) {
                return order[place];
            }
        }
        return -1;
    }
}
