package io.faultline.scenario.definition;

import io.faultline.kernel.Trace;
import io.faultline.model.Rate;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.workload.RateChange;
import io.faultline.scenario.format.Supplied;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What the core knows of the `clients` section of a scenario.
@Supplied
public interface ClientSection {

    /// A client that is declared in YAML.
    interface Client {
        Rate rate();

        Optional<List<RateChange>> schedule();

        /// Whether operations begin without waiting for earlier ones.
        boolean isOpenLoop();

        /// The hosts to which the client connects.
        List<NodeId> hosts();
    }

    /// The declared clients, without the entries that have only checks.
    Map<String, ? extends Client> clients();

    /// The names of the declared clients.
    Set<String> names();

    /// The hosts whose programs are clients.
    List<String> programHosts();

    /// The hosts of all clients.
    Set<String> hosts();

    /// The hosts on which the checks run.
    List<NodeId> checkHosts();

    /// How long an attempt of each client may take.
    Map<String, Duration> attemptTimeouts();

    /// After how long a queue gives an interrupted job to a worker again, if the scenario states
    /// that.
    Optional<Duration> lease();

    /// The most by which the checks extend a run.
    Duration maxCheckTime();

    /// The most by which a run is extended for missing writes.
    ///
    /// @param isDeferred whether the service stores writes after it has acknowledged them
    Duration maxSettleTime(boolean isDeferred);

    /// The warm-up of a run in which some client never becomes ready.
    Duration longestWarmup(Duration least);

    /// The warm-up of a run; empty if some client has not become ready in its trace.
    ///
    /// @param least the warm-up that the scenario specifies
    Optional<Duration> actualWarmup(Duration least, Trace trace);
}
