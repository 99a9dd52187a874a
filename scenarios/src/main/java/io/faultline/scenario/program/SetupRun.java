package io.faultline.scenario.program;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.SimulationException;
import io.faultline.kernel.Trace;
import io.faultline.model.ModelSettings;
import io.faultline.model.Protocol;
import io.faultline.model.World;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.Topology;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.UnsupportedFeature;
import io.faultline.model.runtime.NativeLaunch;
import io.faultline.model.runtime.NativeSpec;
import io.faultline.model.runtime.UnsupportedInSimulation;
import io.faultline.scenario.format.Binder;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.YamlReader;
import io.faultline.supervisor.NativeCommand;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/// Runs a server's native set-up command, such as `initdb`, to completion in a separate single-host
/// simulation, so that the files that it writes are deterministic.
final class SetupRun {
    /// The time limit, in virtual time.
    private static final Duration LIMIT = Duration.ofHours(1);

    private static final int QUOTED_LINES = 6;

    private SetupRun() {}

    /// Runs the command, and returns its last lines of output if it fails.
    ///
    /// @param root the real directory that serves as the host's root; its name is the host name
    static Optional<String> failure(NativeCommand command, Path root) {
        // Callers hold monitors. When a continuation yields, the JVM moves the monitors of its
        // thread into it, and a thread that contends for one of them may then wait forever.
        try {
            return CompletableFuture.supplyAsync(
                            () -> run(command, root), Thread.ofPlatform().name("setup")::start)
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }

    private static Optional<String> run(NativeCommand command, Path root) {
        var host = new NodeId(root.getFileName().toString());
        var spec = new NativeSpec(host, new NativeLaunch(command), root);
        var simulation = new Simulation(0);
        var world = new AtomicReference<World>();
        simulation.within(() -> {
            var topology =
                    defaults(Topology.class, "{ partitions: 0, names: [" + host.name() + "] }");
            world.set(
                    new World(
                            new ModelSettings(
                                    topology,
                                    defaults(Protocol.class, "{}"),
                                    Optional.empty(),
                                    false),
                            List.of(spec.named(host.name()))));
            world.get().start();
        });
        simulation.listen(entry -> {
            if (entry.what() instanceof ProgramExited) {
                simulation.stop();
            }
        });
        try {
            simulation.runUntil(SimTime.of(LIMIT));
        } catch (SimulationException e) {
            if (e.getCause() instanceof UnsupportedInSimulation limit) {
                return Optional.of(limit.getMessage());
            }
            throw e;
        } finally {
            NativeSpec.discardProcesses(world.get());
        }
        var trace = simulation.trace();
        return trace.all(ProgramExited.class).anyMatch(it -> it.code() == 0)
                ? Optional.empty()
                : Optional.of(lastLines(trace));
    }

    private static <T extends Record> T defaults(Class<T> type, String yaml) {
        var problems = new Problems();
        return new Binder(problems)
                .bind(type, YamlReader.read("", yaml, problems).orElseThrow(), "")
                .orElseThrow();
    }

    private static String lastLines(Trace trace) {
        var lines =
                Stream.concat(
                                trace.all(Printed.class)
                                        .map(it -> it.line().strip())
                                        .filter(it -> !it.isEmpty()),
                                trace.all(UnsupportedFeature.class).map(it -> "it " + it.reason()))
                        .toList();
        var ending =
                trace.has(ProgramExited.class)
                        ? ""
                        : "it has not ended after an hour of virtual time; ";
        return ending
                + String.join(
                        "; ",
                        lines.subList(Math.max(0, lines.size() - QUOTED_LINES), lines.size()));
    }
}
