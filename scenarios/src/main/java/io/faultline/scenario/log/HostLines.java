package io.faultline.scenario.log;

import io.faultline.kernel.Observation;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodePaused;
import io.faultline.model.observation.Observed.NodeResumed;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.Observed.NodeWiped;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.model.observation.SocketObserved.AddressChanged;
import io.faultline.model.observation.SocketObserved.ConnectionDisrupted;
import io.faultline.report.Narration;
import io.faultline.report.program.Kills;
import io.faultline.report.text.Printable;
import io.faultline.scenario.log.HostLine.Origin;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Converts the observations in a run's trace (program output, starts, exits, crashes and faults)
/// into the lines of the merged log of all hosts. Each [HostLine] is streamed to a consumer and not
/// retained.
public final class HostLines {

    /// The kinds of observation that produce a log line.
    static final List<Class<? extends Record>> KINDS =
            List.of(
                    Printed.class,
                    ProgramStarted.class,
                    ProgramExited.class,
                    NodeCrashed.class,
                    NodeStopped.class,
                    NodePaused.class,
                    NodeResumed.class,
                    NodeWiped.class,
                    AddressChanged.class,
                    ConnectionDisrupted.class,
                    FaultInjected.class,
                    FaultHealed.class);

    private final Consumer<HostLine> reader;
    private final Map<String, Integer> starts = new HashMap<>(); // looked up, never iterated

    /// When the latest fault was injected, if it was a kill. Stored events do not record their
    /// causes, so a crash at the same instant is attributed to the kill.
    private Optional<SimTime> killed = Optional.empty();

    HostLines(Consumer<HostLine> reader) {
        this.reader = reader;
    }

    public static void read(Trace trace, Consumer<HostLine> reader) {
        var lines = new HostLines(reader);
        trace.only(KINDS).forEach(entry -> lines.add(entry.time(), entry.actor(), entry.what()));
    }

    /// @param what an observation of one of the [#KINDS]
    void add(SimTime time, String actor, Observation what) {
        var host = Printable.of(host(actor, what));
        if (what instanceof ProgramStarted(int start)) {
            starts.put(host, start);
        }
        if (what instanceof FaultInjected fault) {
            killed = Optional.of(time).filter(_ -> Kills.isKill(fault));
        }
        if (what instanceof Printed(var line, var isError)) {
            int start = starts.computeIfAbsent(host, _ -> 1);
            var origin = isError ? Origin.STDERR : Origin.STDOUT;
            reader.accept(new HostLine(time, host, start, origin, Printable.of(line)));
        } else {
            var text =
                    what instanceof NodeCrashed(var node) && killed.equals(Optional.of(time))
                            ? Kills.sentence(node)
                            : Narration.of(what).orElseThrow().text();
            reader.accept(
                    new HostLine(time, host, starts.getOrDefault(host, 0), Origin.EVENT, text));
        }
    }

    private static String host(String actor, Observation what) {
        return switch (what) {
            case NodeCrashed(NodeId node) -> node.name();
            case NodeStopped(NodeId node) -> node.name();
            case NodePaused(NodeId node) -> node.name();
            case NodeResumed(NodeId node) -> node.name();
            case NodeWiped(NodeId node) -> node.name();
            case AddressChanged changed -> changed.node().name();
            case ConnectionDisrupted hit -> hit.node().name();
            case FaultInjected _, FaultHealed _ -> "";
            default -> actor;
        };
    }
}
