package io.faultline.model.runtime;

import io.faultline.model.Part;
import io.faultline.model.PartContext;
import io.faultline.model.World;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.runtime.cpu.CpuSettings;
import io.faultline.model.runtime.cpu.CpuUsage;
import io.faultline.model.runtime.cpu.Processors;
import io.faultline.model.runtime.health.HealthCheck;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// What the orchestrator knows about the hosts of a run, whatever kind of program they run.
///
/// @param policies by host; looked up, never iterated
public record HostPolicies(Map<NodeId, Policy> policies) implements Part {

    /// The settings of one host.
    ///
    /// @param dependencies the hosts that must be healthy, or without a health check have started,
    ///   before it first starts
    public record Policy(
            CpuSettings cpu, Optional<HealthCheck> healthCheck, List<NodeId> dependencies) {

        private static final Policy NONE =
                new Policy(CpuSettings.FREE, Optional.empty(), List.of());
    }

    @Override
    public void install(PartContext context) {
        context.shared(HostPolicies.class, () -> this);
    }

    static Policy of(World world, NodeId host) {
        return world.shared(HostPolicies.class, () -> new HostPolicies(Map.of()))
                .policies
                .getOrDefault(host, Policy.NONE);
    }

    /// The real processor time of each host that has started.
    public static List<CpuUsage> usage(World world) {
        return world.nodes().stream()
                .flatMap(node -> node.residents(HostedProcess.class))
                .map(HostedProcess::processors)
                .filter(Objects::nonNull)
                .map(Processors::usage)
                .toList();
    }
}
