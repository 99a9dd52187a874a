package io.faultline.model.replication;

import io.faultline.kernel.random.RandomStream;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Chooses the shards, by rank, that hold each key's replicas: consecutive, random or from
/// copysets. No two replicas share a node, and replicas are spread over failure domains as evenly
/// as possible.
final class ReplicaPlacer {

    private final int[] nodeByShard;
    private final String[] domainByShard;
    private final long domainCount;
    private final int replicationFactor;
    private final int permutationCount;

    /// @param nodeByShard the node of each shard
    /// @param domainByShard the failure domain of each shard; all equal if domains do not matter
    /// @param replicationFactor the replication factor
    /// @param permutationCount how many times the shards are divided into copysets
    ReplicaPlacer(
            int[] nodeByShard,
            String[] domainByShard,
            int replicationFactor,
            int permutationCount) {
        this.nodeByShard = nodeByShard;
        this.domainByShard = domainByShard;
        this.domainCount = Stream.of(domainByShard).distinct().count();
        this.replicationFactor = replicationFactor;
        this.permutationCount = permutationCount;
    }

    /// Returns the shards that hold each key's replicas.
    ///
    /// @param chance unused if keys are placed in order
    List<int[]> placeReplicas(int keys, Placement placement, RandomStream chance) {
        return switch (placement) {
            case IN_ORDER ->
                    IntStream.range(0, keys)
                            .mapToObj(key ->
                                    pickAcrossDomains(
                                            nodeByShard.length,
                                            i -> (key + i) % nodeByShard.length))
                            .toList();
            case RANDOM -> {
                var deck = new Deck(chance);
                yield IntStream.range(0, keys)
                        .mapToObj(_ -> pickAcrossDomains(nodeByShard.length, deck.newPermutation()))
                        .toList();
            }
            case COPYSETS -> {
                var sets =
                        IntStream.range(0, permutationCount)
                                .boxed()
                                .flatMap(_ -> generateCopysets(chance).stream())
                                .toList();
                yield IntStream.range(0, keys)
                        .mapToObj(key -> sets.get(key % sets.size()))
                        .toList();
            }
        };
    }

    /// Divides the shards into copysets. Leftover shards are in none.
    private List<int[]> generateCopysets(RandomStream chance) {
        var order = new Deck(chance).newPermutation();
        var left =
                new ArrayList<>(IntStream.range(0, nodeByShard.length).map(order).boxed().toList());
        var sets = new ArrayList<int[]>();
        while (left.size() >= replicationFactor) {
            if (domainCount > 1) {
                sortByDomainSize(left);
            }
            var set = pickAcrossDomains(left.size(), left::get);
            if (set.length < replicationFactor) {
                break;
            }
            IntStream.of(set).forEach(rank -> left.remove(Integer.valueOf(rank)));
            sets.add(set);
        }
        return sets;
    }

    /// Sorts the domains with the most remaining shards first, so the last sets can be spread too.
    private void sortByDomainSize(List<Integer> ranks) {
        var sizes = new HashMap<String, Integer>(); // never iterated
        ranks.forEach(rank -> sizes.merge(domainByShard[rank], 1, Integer::sum));
        ranks.sort(Comparator.comparingInt(rank -> -sizes.get(domainByShard[rank])));
    }

    /// Greedily picks candidates, each time the first whose domain has the fewest picks so far.
    private int[] pickAcrossDomains(int candidates, IntUnaryOperator candidate) {
        var chosen = new int[replicationFactor];
        for (int size = 0; size < replicationFactor; size++) {
            long fewest = Long.MAX_VALUE;
            for (int i = 0; i < candidates && fewest > size / domainCount; i++) {
                int rank = candidate.applyAsInt(i);
                long neighbours = chosenInSameDomain(rank, chosen, size);
                if (neighbours < fewest) {
                    fewest = neighbours;
                    chosen[size] = rank;
                }
            }
            if (fewest == Long.MAX_VALUE) {
                return IntStream.of(chosen).limit(size).toArray();
            }
        }
        return chosen;
    }

    /// The number of chosen shards in a shard's domain; the maximum value if one is on its node.
    private long chosenInSameDomain(int rank, int[] chosen, int size) {
        long count = 0;
        for (int i = 0; i < size; i++) {
            if (nodeByShard[chosen[i]] == nodeByShard[rank]) {
                return Long.MAX_VALUE;
            }
            count += domainByShard[chosen[i]].equals(domainByShard[rank]) ? 1 : 0;
        }
        return count;
    }

    /// A lazy Fisher-Yates shuffle of all ranks.
    private final class Deck {
        private final int[] ranks = IntStream.range(0, nodeByShard.length).toArray();
        private final RandomStream random;
        private int drawnCount;

        Deck(RandomStream random) {
            this.random = random;
        }

        /// Starts a new permutation, independent of the last.
        IntUnaryOperator newPermutation() {
            drawnCount = 0;
            return this::rankAt;
        }

        private int rankAt(int i) {
            while (drawnCount <= i) {
                int other = drawnCount + random.nextInt(ranks.length - drawnCount);
                int rank = ranks[other];
                ranks[other] = ranks[drawnCount];
                ranks[drawnCount] = rank;
                drawnCount++;
            }
            return ranks[i];
        }
    }
}
