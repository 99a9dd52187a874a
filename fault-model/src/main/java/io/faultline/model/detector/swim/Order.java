package io.faultline.model.detector.swim;

import io.faultline.kernel.random.RandomStream;

/// The order in which a SWIM member chooses the targets of its probes.
public enum Order {
    /// Round-robin, reshuffled for each round, so that no member goes unprobed for long.
    SHUFFLED,
    /// A random member for each probe.
    RANDOM;

    /// The sequence of probe targets of one member.
    public final class Rounds {

        private final RandomStream random;
        private int[] probeOrder = {};
        private int next;

        public Rounds(RandomStream random) {
            this.random = random;
        }

        /// Returns the next member to probe, or -1 if there is none.
        public int next(MemberStatusTable roster, int self) {
            if (Order.this == RANDOM) {
                var others = roster.otherLiveMembers(self);
                return others.length == 0 ? -1 : others[random.nextInt(others.length)];
            }
            for (int round = 0; round < 2; round++) {
                while (next < probeOrder.length) {
                    int member = probeOrder[next++];
                    if (roster.status(member) != SwimStatus.DEAD) {
                        return member;
                    }
                }
                probeOrder = shuffled(roster.otherLiveMembers(self));
                next = 0;
            }
            return -1;
        }

        private int[] shuffled(int[] others) {
            for (int i = others.length - 1; i > 0; i--) {
                int j = random.nextInt(i + 1);
                int other = others[i];
                others[i] = others[j];
                others[j] = other;
            }
            return others;
        }
    }
}
