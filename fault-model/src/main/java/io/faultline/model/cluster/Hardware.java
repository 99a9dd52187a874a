package io.faultline.model.cluster;

import io.faultline.kernel.Simulation;
import io.faultline.model.Bandwidth;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What the nodes of the entities on one machine share. A node that is on no machine has this only
/// for its network.
public final class Hardware {
    private final String name;
    private final List<Node> nodes;
    private final Turns processor;
    private final Turns disk = new Turns(1);

    // Both are null without a bandwidth.
    private final Port outgoing;
    private final Port incoming;

    private Hardware(String name, List<Node> nodes, int cores, Optional<Bandwidth> bandwidth) {
        this.name = name;
        this.nodes = nodes;
        processor = new Turns(cores);
        var simulation = Simulation.current("a machine");
        outgoing = bandwidth.map(it -> new Port(simulation, it)).orElse(null);
        incoming = bandwidth.map(it -> new Port(simulation, it)).orElse(null);
    }

    /// Puts nodes on one machine.
    public static void share(
            String name, List<Node> nodes, int cores, Optional<Bandwidth> bandwidth) {
        var hardware = new Hardware(name, nodes, cores, bandwidth);
        nodes.forEach(it -> it.placeOn(hardware));
    }

    /// The nodes of the machines of some nodes, in their order in the cluster.
    public static List<Node> withNeighbours(List<Node> nodes) {
        return nodes.stream()
                .map(it -> it.hardware() == null ? it : it.hardware().nodes.getFirst())
                .distinct()
                .flatMap(it -> it.hardware() == null ? Stream.of(it) : it.hardware().nodes.stream())
                .sorted(Comparator.comparingInt(Node::index))
                .toList();
    }

    public List<Node> nodes() {
        return nodes;
    }

    public Turns processor() {
        return processor;
    }

    public Turns disk() {
        return disk;
    }

    public Port outgoing() {
        return outgoing;
    }

    public Port incoming() {
        return incoming;
    }

    /// The longest jam of one port of a machine.
    public record FullPort(String machine, boolean isOutgoing, Port.Jam jam) {}

    /// Empty without a bandwidth.
    public Stream<FullPort> longestJams() {
        return outgoing == null
                ? Stream.empty()
                : Stream.concat(
                        outgoing.longestJam().map(it -> new FullPort(name, true, it)).stream(),
                        incoming.longestJam().map(it -> new FullPort(name, false, it)).stream());
    }

    /// @return makes it as much faster again
    public Runnable slowNetwork(double factor, Runnable felt) {
        var ends = List.of(outgoing.slow(factor, felt), incoming.slow(factor, felt));
        return () -> ends.forEach(Runnable::run);
    }

    public void notePause(Node node) {
        processor.release(node);
        disk.release(node);
    }

    /// The entity of a node has ended.
    public void noteEnd(Node node) {
        processor.forget(node);
        disk.forget(node);
    }

    /// What it has not sent or received yet is lost.
    public void losePower() {
        if (outgoing != null) {
            outgoing.reset();
            incoming.reset();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
