package io.faultline.scenario.program;

import io.faultline.jdk.Platform;
import io.faultline.kernel.Simulation;
import io.faultline.model.RecordCopier;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramHealthy;
import io.faultline.model.runtime.HostPolicies;
import io.faultline.model.runtime.NativeLaunch;
import io.faultline.model.runtime.NativeSpec;
import io.faultline.model.runtime.RestartOn;
import io.faultline.model.runtime.UnsupportedInSimulation;
import io.faultline.model.runtime.cpu.CpuSettings;
import io.faultline.scenario.worker.JvmCommand;
import io.faultline.scenario.worker.SimulationHandle;
import io.faultline.scenario.worker.WorkerJob;
import io.faultline.scenario.worker.WorkerJvmPool;
import io.faultline.supervisor.Supervisor;
import io.faultline.supervisor.file.ContainerRoot;
import io.faultline.supervisor.file.ContainerRoot.Origin;
import io.faultline.supervisor.file.FileType;
import io.faultline.supervisor.ptrace.RealMachine;
import io.faultline.toolchain.BundledClasses;
import io.faultline.toolchain.CacheEntry;
import io.faultline.toolchain.FileStamp;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Runs the first start of a container that keeps state, such as a database server, in a separate
/// simulation, and caches the files that a clean stop leaves. So every run begins with a set-up
/// that is finished and durable, and no seed pays for it.
///
/// @param settings with a pinned image
record FirstStart(ProgramSettings settings, String host, Optional<Instant> startDate) {
    private static final String CACHE_KIND = "first-start";
    private static final int MAX_CACHE_ENTRIES = 20;

    /// The start is over once the container has been healthy and has listened on the same ports for
    /// this long.
    private static final Duration STABLE_PERIOD = Duration.ofSeconds(10);

    private static final Duration TIME_LIMIT = Duration.ofMinutes(5);

    /// What this JVM has read, by key; never iterated.
    private static final Map<String, Optional<RootChanges>> CHANGES_CACHE =
            new ConcurrentHashMap<>();

    /// The files after the first start; the initial ones if a start in isolation cannot stand for
    /// it.
    ///
    /// @param name of the image, for messages
    ContainerRoot rootAfterFirstStart(NativeLaunch fresh, String name) {
        var initial = fresh.first().container().orElseThrow().root();
        var key = cacheKey(fresh, initial);
        if (!CHANGES_CACHE.containsKey(key)
                || CHANGES_CACHE.get(key).filter(RootChanges::isEvicted).isPresent()) {
            CHANGES_CACHE.put(key, loadOrRecordChanges(key, name));
        }
        return CHANGES_CACHE.get(key).map(it -> it.applyTo(initial)).orElse(initial);
    }

    private String cacheKey(NativeLaunch fresh, ContainerRoot initial) {
        var command = fresh.first();
        var container = command.container().orElseThrow();
        var parts =
                new ArrayList<Object>(
                        List.of(
                                settings.image(),
                                host,
                                startDate,
                                command.arguments(),
                                new TreeMap<>(command.environment()),
                                command.directory(),
                                container.credentials(),
                                container.hasInit(),
                                fresh.stopSignal(),
                                ImageProgram.healthCheck(settings),
                                RealMachine.current()));
        Stream.of(Supervisor.class, NativeSpec.class, FirstStart.class, Simulation.class)
                .forEach(it ->
                        parts.add(BundledClasses.jarOrDirectoryOf(it).flatMap(FileStamp::of)));
        initial.entries()
                .forEach((name, entry) -> {
                    if (entry.origin() != Origin.IMAGE) {
                        boolean isReal =
                                entry.type() == FileType.REGULAR && entry.origin() != Origin.TEXT;
                        parts.add(
                                List.of(
                                        name,
                                        entry,
                                        isReal ? FileStamp.of(Path.of(entry.source())) : ""));
                    }
                });
        return parts.toString();
    }

    private Optional<RootChanges> loadOrRecordChanges(String key, String name) {
        try {
            return RootChanges.in(
                    CacheEntry.of(CACHE_KIND, key)
                            .get(directory -> {
                                CacheEntry.deleteAllButNewest(CACHE_KIND, MAX_CACHE_ENTRIES);
                                // It can hold the secrets of a project.
                                Files.setPosixFilePermissions(
                                        directory, PosixFilePermissions.fromString("rwx------"));
                                System.err.println(
                                        "faultline: running the first start of %s on %s (first use) ..."
                                                .formatted(name, host));
                                if (!WorkerJvmPool.runInDedicatedJvm(
                                        JvmCommand.WITHOUT_JDK_PATCH,
                                        new Job(this, directory.toString()),
                                        _ -> {})) {
                                    System.err.println(
                                            "faultline: %s does not start and stop cleanly without the other hosts, so every run repeats its first start"
                                                    .formatted(host));
                                }
                            }));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes the [RootChanges] into a directory, unless the start fails or needs another host.
    private record Job(FirstStart start, String directory) implements WorkerJob<Boolean> {
        @Override
        public Boolean run(Consumer<SimulationHandle> watcher) {
            var launch = new ImageProgram(start.settings).launchFromImage(start.host);
            var node = new NodeId(start.host);
            var check =
                    ImageProgram.healthCheck(start.settings)
                            .map(it -> RecordCopier.in(it, "restart", Optional.empty()));
            // The clocks begin early, so that no timestamp lies in the future of a run.
            var date =
                    start.startDate
                            .orElse(Instant.EPOCH.plusNanos(Platform.DEFAULT_START_EPOCH_NANOS))
                            .minus(TIME_LIMIT.multipliedBy(2));
            var spec =
                    RecordCopier.in(
                            new NativeSpec(
                                    node,
                                    launch,
                                    ProgramDirectories.forNewRun().createEmptyRoot(start.host)),
                            "startDate",
                            Optional.of(date));
            var policies =
                    new HostPolicies(
                            Map.of(
                                    node,
                                    new HostPolicies.Policy(
                                            CpuSettings.ZERO_COST,
                                            check,
                                            List.of(),
                                            RestartOn.EXIT)));
            try (var setup = new SetupSimulation(List.of(spec), policies)) {
                boolean isUsable =
                        awaitStable(setup, node, check.isPresent())
                                && setup.stopContainer(node, launch.stopSignal())
                                && setup.isSelfContained();
                if (isUsable) {
                    RootChanges.write(
                            Path.of(directory),
                            launch.first().container().orElseThrow().root(),
                            NativeSpec.filesByHost(setup.world()).get(node));
                }
                return isUsable;
            } catch (UnsupportedInSimulation _) {
                return false; // The run reports it.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /// A health check alone would not do, since `pg_isready` also passes for the temporary
        /// server of an entry point.
        private static boolean awaitStable(SetupSimulation setup, NodeId node, boolean hasCheck) {
            Set<Integer> before = Set.of();
            for (long step = 0; step < TIME_LIMIT.dividedBy(STABLE_PERIOD); step++) {
                setup.awaitSuccessfulExit(node, step == 0 ? Duration.ofSeconds(1) : STABLE_PERIOD);
                if (setup.trace().has(ProgramExited.class) || setup.hasRequestedUnknownHost()) {
                    return false;
                }
                var ports = setup.listeningPorts(node);
                if (!ports.isEmpty()
                        && ports.equals(before)
                        && (!hasCheck || setup.trace().has(ProgramHealthy.class))) {
                    return true;
                }
                before = ports;
            }
            return false;
        }
    }
}
