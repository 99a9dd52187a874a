package io.faultline.model.cluster;

/// Names a partition by its rank, which is also the tie-break wherever partitions compete; prints
/// as `P3`.
///
/// @param rank the partition's index, from 0
public record PartitionId(int rank) implements Comparable<PartitionId> {
    public PartitionId {
        if (rank < 0) {
            throw new IllegalArgumentException("a rank must not be negative; got " + rank);
        }
    }

    @Override
    public int compareTo(PartitionId other) {
        return Integer.compare(rank, other.rank);
    }

    // As a record has them by itself, but without the code that the JVM would make at every start.
    @Override
    public final boolean equals(Object other) {
        return other instanceof PartitionId it && rank == it.rank;
    }

    @Override
    public final int hashCode() {
        return rank;
    }

    @Override
    public String toString() {
        return "P" + rank;
    }
}
