package io.faultline.jdk;

import java.util.List;
import java.util.Optional;

/// The launch configuration of one simulated Java process: JVM options, module access, agents, and
/// the mock commands that it can run. The patched JDK calls it on the threads of that process.
public interface Launch {

    /// A package of the JDK that the process may use although it is not exported.
    ///
    /// @param isOpen whether it is also open for deep reflection
    record PackageAccess(String module, String name, boolean isOpen) {}

    /// What a subprocess printed, and its exit code.
    record CommandResult(String stdout, String stderr, int exitCode) {}

    /// The JVM options, as `RuntimeMXBean` reports them.
    List<String> jvmArguments();

    /// The packages that are exported or open to all unnamed modules of the process.
    List<PackageAccess> packages();

    /// The Java agents of the process; null if it has none.
    Agents agents();

    /// Runs a subprocess to its end.
    ///
    /// @param directory its working directory
    /// @return empty if the host has no such command
    Optional<CommandResult> run(List<String> command, String directory);

    /// The seconds by which the scenario's start date is after
    /// [Platform#DEFAULT_START_EPOCH_NANOS].
    long startDateOffsetSeconds();
}
