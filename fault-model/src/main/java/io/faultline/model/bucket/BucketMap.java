package io.faultline.model.bucket;

import io.faultline.model.cluster.Bucket;
import io.faultline.model.cluster.BucketSettings;
import io.faultline.model.cluster.Location;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.Topology;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Which partitions own buckets and have replicas of them, as one controller knows and decides it.
/// Every decision about a bucket has an epoch of its own.
///
/// At the start partitions own buckets in blocks of their numbers. The replicas of a partition's
/// buckets are dealt over the partitions that follow it by rank, so that those share its load if it
/// fails. Two copies are never on one node, and as few as can be in one domain.
public final class BucketMap {

    private final BucketSettings settings;
    private final int partitions;
    private final int reach;
    private final long earlier;
    private final int[] nodes;
    private final String[] domains;
    private final long domainCount;
    private final List<Bucket> buckets = new ArrayList<>();
    private final List<SortedSet<Integer>> concerned;
    private final int[] loads;
    private final BitSet bare = new BitSet();

    /// The buckets of a system as they are at the start.
    ///
    /// @param spread over how many partitions the replicas of one partition's buckets are dealt;
    ///   over all if left out
    /// @param earlier a number that no epoch exceeds which was decided in an earlier term
    /// @throws java.util.NoSuchElementException if the system has no buckets
    public BucketMap(Topology topology, Optional<Integer> spread, long earlier) {
        this.settings = topology.buckets().orElseThrow();
        this.partitions = topology.partitions();
        this.reach = Math.min(spread.orElse(partitions), partitions - 1);
        this.earlier = earlier;
        this.nodes = topology.partitionIds().stream().mapToInt(topology::nodeIndexOf).toArray();
        this.domains = topology.places().values().stream().map(this::domain).toArray(String[]::new);
        this.domainCount = Stream.of(domains).distinct().count();
        this.concerned =
                Stream.generate(() -> (SortedSet<Integer>) new TreeSet<Integer>())
                        .limit(partitions)
                        .toList();
        this.loads = new int[partitions];
        topology.partitionIds().forEach(owner -> deal(owner, topology.entities()));
    }

    /// Where it makes no difference, all places are one domain.
    private String domain(Location location) {
        return settings.apart().map(location::in).orElse("");
    }

    private void deal(PartitionId owner, int entities) {
        int size = home(owner).length;
        for (int i = 0; i < size; i++) {
            int share = entities / size + (i < entities % size ? 1 : 0);
            var bucket = new Bucket(buckets.size(), share, 1, owner, List.of(), Optional.empty());
            for (int replica = 0; replica < settings.replicas(); replica++) {
                var site = site(bucket, List.of(), _ -> true).orElseThrow();
                bucket = with(bucket, 1, owner, and(bucket.replicas(), site));
            }
            buckets.add(bucket);
            enter(bucket);
        }
    }

    /// The buckets that a partition owns at the start.
    private int[] home(PartitionId partition) {
        return IntStream.range(first(partition.rank()), first(partition.rank() + 1)).toArray();
    }

    private int first(int rank) {
        return (int) ((long) rank * settings.count() / partitions);
    }

    // What is so.

    public Bucket get(int bucket) {
        return buckets.get(bucket);
    }

    /// The buckets in which a partition has a part, in order of number.
    public List<Bucket> of(PartitionId partition) {
        return concerned.get(partition.rank()).stream().map(buckets::get).toList();
    }

    /// The buckets that a partition owns, in order of number.
    public List<Bucket> ownedBy(PartitionId partition) {
        return of(partition).stream().filter(it -> it.owner().equals(partition)).toList();
    }

    /// The buckets of which a partition has a replica, in order of number.
    public List<Bucket> replicatedAt(PartitionId partition) {
        return of(partition).stream().filter(it -> it.replicas().contains(partition)).toList();
    }

    /// The owners of the buckets that a partition owned at the start, but for itself.
    public SortedSet<PartitionId> heirsOf(PartitionId partition) {
        var heirs = new TreeSet<PartitionId>();
        for (int bucket : home(partition)) {
            heirs.add(get(bucket).owner());
        }
        heirs.remove(partition);
        return heirs;
    }

    /// How many replicas a bucket should have beside those that it has.
    public int missing(int bucket) {
        return settings.replicas() - get(bucket).replicas().size();
    }

    /// Whether the owner of a bucket has lost what it stored of it.
    public boolean isBare(int bucket) {
        return bare.get(bucket);
    }

    // What would be good.

    /// The partition that takes a bucket over if its owner fails: of those that have a replica, the
    /// one that owns least.
    public Optional<PartitionId> heir(int bucket, Predicate<PartitionId> healthy) {
        return get(bucket).replicas().stream()
                .filter(healthy)
                .min(Comparator.comparingInt(replica -> loads[replica.rank()]));
    }

    /// Where another replica of a bucket goes.
    ///
    /// @param more the partitions that are about to get one
    /// @param healthy which partitions can take one
    public Optional<PartitionId> site(
            Bucket bucket, Collection<PartitionId> more, Predicate<PartitionId> healthy) {
        var copies = new ArrayList<>(bucket.replicas());
        copies.add(bucket.owner());
        copies.addAll(more);
        long fewest = fewestInADomain(copies);
        Optional<PartitionId> best = Optional.empty();
        long least = Long.MAX_VALUE;
        for (int step = 0; step < partitions - 1 && least > fewest; step++) {
            long turn = (long) bucket.id() * settings.replicas() + step;
            int offset = step < reach ? (int) (turn % reach) : step;
            var site = new PartitionId((bucket.owner().rank() + 1 + offset) % partitions);
            long neighbours = inDomainOf(site, copies);
            if (neighbours < least && !isOnANodeOf(site, copies) && healthy.test(site)) {
                best = Optional.of(site);
                least = neighbours;
            }
        }
        return best;
    }

    private long fewestInADomain(List<PartitionId> copies) {
        long used = copies.stream().map(copy -> domains[copy.rank()]).distinct().count();
        return used < domainCount
                ? 0
                : copies.stream().mapToLong(copy -> inDomainOf(copy, copies)).min().orElse(0);
    }

    private long inDomainOf(PartitionId site, List<PartitionId> copies) {
        var domain = domains[site.rank()];
        return copies.stream().filter(copy -> domains[copy.rank()].equals(domain)).count();
    }

    private boolean isOnANodeOf(PartitionId site, List<PartitionId> copies) {
        return copies.stream().anyMatch(copy -> nodes[copy.rank()] == nodes[site.rank()]);
    }

    /// What others should give to a partition, so that it owns about as much as they do. It gets
    /// back what was its own before anything else.
    ///
    /// @param free which buckets can be given
    public List<Bucket> fill(
            PartitionId to, Collection<PartitionId> others, Predicate<Bucket> free) {
        var givers =
                new PriorityQueue<Giver>(
                        Comparator.<Giver>comparingInt(giver -> -giver.load)
                                .thenComparing(giver -> giver.partition));
        others.forEach(other -> givers.add(new Giver(other, loads[other.rank()])));
        var given = new ArrayList<Bucket>();
        int load = loads[to.rank()];
        while (!givers.isEmpty()) {
            var giver = givers.remove();
            var next = giver.next(to, free);
            if (next.isPresent()) {
                int entities = next.get().entities();
                if (giver.load - entities < load + entities) {
                    break;
                }
                given.add(next.get());
                load += entities;
                giver.load -= entities;
                givers.add(giver);
            }
        }
        return given;
    }

    /// A partition that has buckets to give.
    private final class Giver {
        final PartitionId partition;
        int load;
        Deque<Bucket> buckets;

        Giver(PartitionId partition, int load) {
            this.partition = partition;
            this.load = load;
        }

        Optional<Bucket> next(PartitionId to, Predicate<Bucket> free) {
            if (buckets == null) {
                buckets = new ArrayDeque<>();
                var own = ownedBy(partition).stream().filter(free).toList();
                own.stream().filter(bucket -> isHome(bucket, to)).forEach(buckets::add);
                own.stream().filter(bucket -> !isHome(bucket, to)).forEach(buckets::add);
            }
            return Optional.ofNullable(buckets.poll());
        }
    }

    private boolean isHome(Bucket bucket, PartitionId partition) {
        return bucket.id() >= first(partition.rank()) && bucket.id() < first(partition.rank() + 1);
    }

    /// The buckets that make up so many entities, or one larger bucket if the giver still has as
    /// much as the other afterwards.
    ///
    /// @param free which buckets can be given
    public List<Bucket> gift(
            PartitionId from, PartitionId to, int entities, Predicate<Bucket> free) {
        var given = new ArrayList<Bucket>();
        int left = entities;
        for (var bucket : ownedBy(from)) {
            int size = bucket.entities();
            boolean levels = loads[from.rank()] - size >= loads[to.rank()] + size;
            if (free.test(bucket) && (size <= left || given.isEmpty() && levels)) {
                given.add(bucket);
                left -= size;
            }
        }
        return given;
    }

    /// The owner of a bucket has lost what it stored of it.
    public void lostByOwner(int bucket) {
        bare.set(bucket);
    }

    // Decisions.

    /// Has a partition that has a replica own a bucket, since its owner has failed.
    public Bucket promote(int bucket, PartitionId heir) {
        var known = get(bucket);
        return decide(with(known, next(known), heir, without(known.replicas(), heir)));
    }

    /// Has a partition that has got a copy own a bucket as soon as its owner has handed it over.
    /// The former owner keeps a replica, unless another one is in a better place.
    public Bucket handOver(int bucket, PartitionId to) {
        var known = get(bucket);
        var copies = and(without(known.replicas(), to), known.owner());
        if (copies.size() > settings.replicas()) {
            var all = and(copies, to);
            var worst =
                    copies.reversed().stream()
                            .max(Comparator.comparingLong(copy -> inDomainOf(copy, all)))
                            .orElseThrow();
            copies = without(copies, worst);
        }
        return decide(
                new Bucket(
                        bucket,
                        known.entities(),
                        next(known),
                        to,
                        copies,
                        Optional.of(known.owner())));
    }

    /// Has a partition that has got a copy be told of all that is written.
    public Bucket addReplica(int bucket, PartitionId site) {
        var known = get(bucket);
        return decide(
                with(
                        known,
                        next(known),
                        known.owner(),
                        and(without(known.replicas(), site), site)));
    }

    /// Does without the replica of a partition.
    public Bucket removeReplica(int bucket, PartitionId site) {
        var known = get(bucket);
        return decide(with(known, next(known), known.owner(), without(known.replicas(), site)));
    }

    /// The owner of a bucket need not wait for its former owner any more.
    public Bucket settle(int bucket) {
        return decide(get(bucket).handedOver());
    }

    /// Adopts all decisions of the previous controller, including those that have not reached any
    /// partition yet.
    public void inherit(BucketMap before) {
        before.buckets.stream().filter(it -> !it.equals(get(it.id()))).forEach(this::decide);
        bare.or(before.bare);
    }

    /// Takes over what was decided about a bucket by another controller, if it is news.
    ///
    /// @param bucket as a partition knows it that stores it
    public void learn(Bucket bucket) {
        if (bucket.epoch() > get(bucket.id()).epoch()) {
            decide(bucket);
        }
    }

    private long next(Bucket bucket) {
        return Math.max(bucket.epoch(), earlier) + 1;
    }

    private Bucket decide(Bucket bucket) {
        if (!bucket.owner().equals(get(bucket.id()).owner())) {
            bare.clear(bucket.id());
        }
        leave(get(bucket.id()));
        buckets.set(bucket.id(), bucket);
        enter(bucket);
        return bucket;
    }

    private void enter(Bucket bucket) {
        loads[bucket.owner().rank()] += bucket.entities();
        bucket.parties().forEach(each -> concerned.get(each.rank()).add(bucket.id()));
    }

    private void leave(Bucket bucket) {
        loads[bucket.owner().rank()] -= bucket.entities();
        bucket.parties().forEach(each -> concerned.get(each.rank()).remove(bucket.id()));
    }

    /// What is pending between two owners goes on.
    private static Bucket with(
            Bucket bucket, long epoch, PartitionId owner, List<PartitionId> replicas) {
        return new Bucket(
                bucket.id(),
                bucket.entities(),
                epoch,
                owner,
                replicas,
                bucket.from().filter(_ -> owner.equals(bucket.owner())));
    }

    private static List<PartitionId> and(List<PartitionId> some, PartitionId one) {
        return Stream.concat(some.stream(), Stream.of(one)).toList();
    }

    private static List<PartitionId> without(List<PartitionId> some, PartitionId one) {
        return some.stream().filter(other -> !other.equals(one)).toList();
    }
}
