package io.faultline.model.membership;

import java.util.BitSet;

/// A deterministic rule that picks the first member of a membership view, which becomes its leader.
public enum LeaderOrder {
    /// The member with the smallest hash of its index and the view number; ties go to the lowest
    /// index. This spreads leadership evenly over the members.
    RING_HASH {
        @Override
        public int first(BitSet members, long view) {
            int first = -1;
            long least = 0;
            for (int member = members.nextSetBit(0);
                    member >= 0;
                    member = members.nextSetBit(member + 1)) {
                long hash = Hash.of(view, member);
                if (first < 0 || Long.compareUnsigned(hash, least) < 0) {
                    first = member;
                    least = hash;
                }
            }
            return first;
        }
    },
    /// The member with the lowest index.
    SORTED_ID {
        @Override
        public int first(BitSet members, long view) {
            return members.nextSetBit(0);
        }
    };

    /// Returns the first member, or -1 if there is none.
    ///
    /// @param view the number of the view
    public abstract int first(BitSet members, long view);
}
