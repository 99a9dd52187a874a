package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.model.cluster.NetworkPartitionState;
import io.faultline.model.cluster.NodeId;

import java.util.ArrayList;
import java.util.List;

/// A period in which a network partition keeps one host's packets from reaching some peers, as
/// drawn in the HTML report's timeline.
record LinkCut(String host, List<String> unreachablePeers, SimTime from, SimTime to) {

    static List<LinkCut> in(ProgramRun run) {
        var cuts = new ArrayList<LinkCut>();
        var partings = run.timeline().networkPartitions();
        for (int i = 0; i < partings.size(); i++) {
            var parting = partings.get(i);
            var to = i + 1 < partings.size() ? partings.get(i + 1).since() : run.endTime();
            for (int side = 0; side < parting.sides().size(); side++) {
                var peers = unreachableHosts(parting, side, run);
                if (!peers.isEmpty()) {
                    hostsOnSide(parting, side, run)
                            .forEach(host ->
                                    cuts.add(new LinkCut(host, peers, parting.since(), to)));
                }
            }
        }
        return cuts;
    }

    private static List<String> unreachableHosts(
            NetworkPartitionState parting, int side, ProgramRun run) {
        return parting.closed().stream()
                .filter(way -> way.from() == side)
                .flatMap(way -> hostsOnSide(parting, way.to(), run).stream())
                .sorted()
                .toList();
    }

    private static List<String> hostsOnSide(
            NetworkPartitionState parting, int side, ProgramRun run) {
        return parting.sides().get(side).stream()
                .map(NodeId::name)
                .filter(run.hosts()::contains)
                .toList();
    }
}
