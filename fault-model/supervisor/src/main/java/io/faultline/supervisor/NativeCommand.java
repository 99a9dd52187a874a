package io.faultline.supervisor;

import io.faultline.supervisor.arch.Abi;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The command line, environment and working directory with which the [Supervisor] starts a native
/// Linux program as the first process of a simulated host.
///
/// @param arguments beginning with the path of the executable
/// @param installations real directories that guests can read, under the names that
///   [io.faultline.supervisor.file.Installations] gives them
/// @param directory its working directory
/// @param spinLimit how much real processor time a thread may use between two system calls
/// @param container present if the host runs from an image
public record NativeCommand(
        List<String> arguments,
        Map<String, String> environment,
        List<Path> installations,
        String directory,
        Duration spinLimit,
        Optional<Container> container) {
    /// The directory in which the fallback SDK of Antithesis expects its output file.
    public static final String SDK_DIRECTORY = "/dev";

    /// The file whose contents go to [SimulatedHost#openSdkOutput].
    public static final String SDK_OUTPUT_FILE = SDK_DIRECTORY + "/sdk.jsonl";

    private static final String SYSTEM_PATH = "/usr/local/bin:/usr/bin:/bin";
    private static final Duration DEFAULT_SPIN_LIMIT = Duration.ofSeconds(20);

    public NativeCommand {
        arguments = List.copyOf(arguments);
        environment = Map.copyOf(environment);
        installations = List.copyOf(installations);
    }

    public NativeCommand(
            List<String> arguments, Map<String, String> environment, List<Path> installations) {
        this(arguments, environment, installations, "/", DEFAULT_SPIN_LIMIT, Optional.empty());
    }

    /// The same command in a container.
    public NativeCommand in(Container other) {
        return new NativeCommand(
                arguments, environment, installations, directory, spinLimit, Optional.of(other));
    }

    /// The same command in another working directory.
    public NativeCommand in(String other) {
        return new NativeCommand(
                arguments, environment, installations, other, spinLimit, container);
    }

    /// Another command in the same environment, which also finds the programs that are installed
    /// beside this one.
    NativeCommand sideCommand(List<String> other, Map<String, String> defaults) {
        var variables = new TreeMap<>(defaults);
        variables.putAll(environment);
        variables.putIfAbsent(
                "PATH", Path.of(arguments.getFirst()).getParent() + ":" + SYSTEM_PATH);
        return new NativeCommand(other, variables, installations, directory, spinLimit, container);
    }

    /// The paths at which its executable may be, as for `execvp(3)`.
    public List<String> executableCandidates() {
        var name = arguments.getFirst();
        return name.contains("/")
                ? List.of(name)
                : Stream.of(environment.getOrDefault("PATH", SYSTEM_PATH).split(":"))
                        .map(it -> (it.isEmpty() ? "." : it) + "/" + name)
                        .toList();
    }

    /// All variables as `NAME=value`, with the defaults of a container.
    List<String> environmentEntries() {
        var all = new TreeMap<>(Abi.ARCHITECTURE.featureMaskingEnvironment());
        all.putAll(Map.of("PATH", SYSTEM_PATH, "HOME", "/", "TZ", "UTC"));
        all.putAll(environment);
        return all.entrySet().stream().map(it -> it.getKey() + "=" + it.getValue()).toList();
    }
}
