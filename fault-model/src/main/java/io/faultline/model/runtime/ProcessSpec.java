package io.faultline.model.runtime;

import io.faultline.model.Changed;
import io.faultline.model.Guest;
import io.faultline.model.OwnActor;
import io.faultline.model.World;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.runtime.disk.FileSystemModel;
import io.faultline.model.runtime.launch.LaunchSpec;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A program on a node, as `java` starts it.
///
/// @param node where it runs; it begins whenever that starts
/// @param classPath jars and folders
/// @param main the full name of the class with `main`
/// @param properties its system properties, besides those that every program has
/// @param environment its environment variables
/// @param folder its working directory; none if it has no files
/// @param starts how long after the beginning of the run it starts at the earliest
/// @param restartAfter how long after it has ended by itself it is started again, if it is
/// @param preemptEvery the average number of steps after which the scheduler preempts a thread; 0
///   for no preemption
/// @param stepTime the processor time that a thread uses each time it runs until it blocks
/// @param launch its JVM options, and the commands that it can run
/// @param nativeLibraries parts of the file names of the JNI libraries that it may load besides the
///   built-in ones
/// @param fileSystem what a power failure may do to its unsynced changes
/// @param runEnds when the run ends, if that is known: its threads are checked a last time then
/// @param versions the other versions to which a restart can switch, by name
/// @param before the steps that precede its first start
public record ProcessSpec(
        NodeId node,
        List<Path> classPath,
        String main,
        List<String> arguments,
        Map<String, String> properties,
        Map<String, String> environment,
        Optional<Path> folder,
        Duration starts,
        Optional<Duration> restartAfter,
        int preemptEvery,
        Duration stepTime,
        LaunchSpec launch,
        List<String> nativeLibraries,
        FileSystemModel fileSystem,
        Optional<Duration> runEnds,
        Map<String, Executable> versions,
        InitSteps before)
        implements OwnActor {

    public ProcessSpec {
        if (preemptEvery < 0) {
            throw new IllegalArgumentException(
                    "preemptEvery must not be negative; got " + preemptEvery);
        }
        if (stepTime.isNegative()) {
            throw new IllegalArgumentException("stepTime must not be negative; got " + stepTime);
        }
    }

    /// One without JVM options, in a run whose end is not known.
    public ProcessSpec(
            NodeId node,
            List<Path> classPath,
            String main,
            List<String> arguments,
            Map<String, String> properties,
            Map<String, String> environment,
            Optional<Path> folder,
            Duration starts,
            Optional<Duration> restartAfter,
            int preemptEvery,
            Duration stepTime) {
        this(
                node,
                classPath,
                main,
                arguments,
                properties,
                environment,
                folder,
                starts,
                restartAfter,
                preemptEvery,
                stepTime,
                LaunchSpec.PLAIN,
                List.of(),
                FileSystemModel.LINUX,
                Optional.empty(),
                Map.of(),
                InitSteps.NONE);
    }

    /// One whose threads the seed never interrupts, and whose steps take no time.
    public ProcessSpec(
            NodeId node,
            List<Path> classPath,
            String main,
            List<String> arguments,
            Map<String, String> properties,
            Map<String, String> environment,
            Optional<Path> folder,
            Duration starts,
            Optional<Duration> restartAfter) {
        this(
                node,
                classPath,
                main,
                arguments,
                properties,
                environment,
                folder,
                starts,
                restartAfter,
                0,
                Duration.ZERO);
    }

    /// One of which nothing else is said.
    public ProcessSpec(NodeId node, List<Path> classPath, String main, List<String> arguments) {
        this(
                node,
                classPath,
                main,
                arguments,
                Map.of(),
                Map.of(),
                Optional.empty(),
                Duration.ZERO,
                Optional.empty());
    }

    /// The same program with the code of one of its versions.
    ProcessSpec in(String version) {
        var code = versions.get(version);
        return Changed.in(
                this, "classPath", code.classPath(), "main", code.main(), "launch", code.launch());
    }

    /// The command of one of its steps.
    ProcessSpec of(InitSteps.Step step) {
        return Changed.in(this, "main", step.main().orElse(main), "arguments", step.arguments());
    }

    @Override
    public Guest settle(String name, World world) {
        return new JavaProcess(name, world, this);
    }

    /// Has all programs check for deadlocks and hangs at the end of a run that was extended.
    public static void extendRun(World world, long endNanos) {
        world.nodes().stream()
                .flatMap(node -> node.residents(JavaProcess.class))
                .forEach(process -> process.checkWaitsAt(endNanos));
    }
}
