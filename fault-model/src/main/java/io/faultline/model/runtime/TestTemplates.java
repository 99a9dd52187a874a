package io.faultline.model.runtime;

import io.faultline.supervisor.Container;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Annotates the first start of a native program whose host has test templates of Antithesis.
///
/// @param commands the names of their test commands, each as `TEMPLATE/COMMAND`
public record TestTemplates(List<String> commands) {
    private static final String DIRECTORY = "/opt/antithesis/test/v1";

    /// As in <https://antithesis.com/docs/test_templates/first_test/>.
    private static final List<String> PREFIXES =
            List.of(
                    "first_",
                    "parallel_driver_",
                    "serial_driver_",
                    "singleton_driver_",
                    "anytime_",
                    "eventually_",
                    "finally_");

    /// Looks among the initial files of a host.
    ///
    /// @param root the real directory that has them, unless the host is a container
    static Optional<TestTemplates> find(Path root, Optional<Container> container) {
        var names = container.map(TestTemplates::namesIn).orElseGet(() -> namesIn(root));
        var commands = names.stream().filter(TestTemplates::isCommand).sorted().toList();
        return Optional.of(new TestTemplates(commands)).filter(_ -> !commands.isEmpty());
    }

    private static List<String> namesIn(Container container) {
        return container.root().entriesBelow(DIRECTORY).keySet().stream()
                .map(it -> it.substring(DIRECTORY.length() + 1))
                .toList();
    }

    private static List<String> namesIn(Path root) {
        var directory = root.resolve(DIRECTORY.substring(1));
        try (var files =
                Files.isDirectory(directory) ? Files.walk(directory, 2) : Stream.<Path>of()) {
            return files.map(it -> directory.relativize(it).toString()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isCommand(String name) {
        var parts = name.split("/");
        return parts.length == 2 && PREFIXES.stream().anyMatch(parts[1]::startsWith);
    }
}
