package io.faultline.model.cluster;

import java.util.Objects;

/// Names a node, a machine that hosts partitions or the coordinator.
///
/// @param name unique in its cluster, such as `n3` or `coordinator`
public record NodeId(String name) implements Comparable<NodeId> {
    @Override
    public int compareTo(NodeId other) {
        return name.compareTo(other.name);
    }

    // As a record has them by itself, but without the code that the JVM would make at every start.
    @Override
    public final boolean equals(Object other) {
        return other instanceof NodeId it && Objects.equals(name, it.name);
    }

    @Override
    public final int hashCode() {
        return Objects.hashCode(name);
    }

    @Override
    public String toString() {
        return name;
    }
}
