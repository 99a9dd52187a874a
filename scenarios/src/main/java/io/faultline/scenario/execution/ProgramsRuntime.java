package io.faultline.scenario.execution;

import io.faultline.kernel.Trace;
import io.faultline.model.Part;
import io.faultline.model.World;
import io.faultline.model.history.DependencyTraffic;
import io.faultline.model.runtime.HostPolicies;
import io.faultline.model.runtime.NativeSpec;
import io.faultline.model.runtime.SetupResult;
import io.faultline.model.runtime.cpu.CpuUsage;
import io.faultline.model.runtime.net.NameService;
import io.faultline.model.runtime.net.UnreachedAddress;
import io.faultline.report.sequence.EntityDetails;
import io.faultline.scenario.Alteration;
import io.faultline.scenario.NeededEvents;
import io.faultline.scenario.Programs;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.client.ClientServers;
import io.faultline.scenario.client.Clients;
import io.faultline.scenario.compose.ComposeSettings;
import io.faultline.scenario.program.ProgramDirectories;
import io.faultline.scenario.worker.SimulationHandle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Launches and watches the programs of a run.
final class ProgramsRuntime extends SystemRuntime {

    private final Programs programs;

    ProgramsRuntime(Programs programs, Scenario scenario) {
        super(scenario);
        this.programs = programs;
    }

    @Override
    SimulationRunner runner() {
        return new ForkedRunner(programs.code().stream().allMatch(it -> it.settings().isNative()));
    }

    @Override
    public Optional<EntityDetails> details(Alteration alteration, Trace original) {
        return Optional.empty();
    }

    @Override
    List<Part> parts(PhaseDriver phases, Map<String, SetupResult> setups) {
        var roots = ProgramDirectories.forNewRun();
        var parts =
                new ArrayList<Part>(
                        new ProgramProcesses(
                                        programs,
                                        programs.containers(scenario.topology()),
                                        scenario.phases(),
                                        scenario.seed(),
                                        roots,
                                        setups)
                                .createProcesses(new NeededEvents(scenario).includeHealth()));
        parts.addAll(phases.clientProcesses(roots, new ClientServers(programs::resolvedSettings)));
        return parts;
    }

    @Override
    void install(World world) {
        ProgramNames.install(
                programs,
                scenario.compose()
                        .flatMap(ComposeSettings::resolved)
                        .map(ComposeSettings.Resolved::containers)
                        .orElse(Map.of()),
                world);
    }

    @Override
    SimulationOutput supervise(World world, boolean tracesCalls, Supplier<SimulationOutput> run) {
        var simulation = world.network().simulation();
        CrashLoop.stopOnCrashLoop(scenario, programs, simulation);
        if (tracesCalls) {
            NativeSpec.traceSystemCalls(world);
        }
        try (var memory = new ProgramMemory(simulation)) {
            return memory.truncateIfOutOfMemory(run.get());
        } finally {
            NativeSpec.discardProcesses(world);
        }
    }

    @Override
    SimulationHandle handle(World world) {
        var simulation = world.network().simulation();
        return SimulationHandle.of(
                simulation::progress,
                new StartupProgress(programs.hosts(), simulation)::describe,
                simulation::interrupt);
    }

    @Override
    Optional<HangWatch> watchHangs(World world, PhaseDriver phases) {
        return Optional.of(new HangWatch(scenario, world, phases));
    }

    @Override
    List<DependencyTraffic> dependencies(World world) {
        var groups = programs.replicaGroups();
        var timeouts = scenario.clients().map(Clients::attemptTimeouts).orElse(Map.of());
        return NameService.of(world).attemptSeries().stream()
                .map(it ->
                        new DependencyTraffic(
                                programs.programOn(it.caller()).orElse(it.caller()),
                                programs.programOn(it.callee()).orElse(it.callee()),
                                groups.stream()
                                        .anyMatch(group ->
                                                group.contains(it.caller())
                                                        && group.contains(it.callee())),
                                Optional.ofNullable(timeouts.get(it.caller())),
                                it))
                .toList();
    }

    /// Programs may also exchange files.
    @Override
    List<String> unconnectedHosts(World world) {
        return super.unconnectedHosts(world).stream()
                .filter(it -> programs.resolvedSettings(it).volumes().isEmpty())
                .toList();
    }

    @Override
    List<UnreachedAddress> unreachedAddresses(World world) {
        return NameService.of(world).unreachedAddresses();
    }

    @Override
    List<CpuUsage> cpuUsage(World world) {
        return HostPolicies.cpuUsageByHost(world);
    }

    @Override
    Optional<MachineInputs> machineInputs(World world) {
        return MachineInputs.of(world);
    }
}
