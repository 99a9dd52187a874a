import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs Git in the working directory, for the format and lint checks.
final class Git {

    private Git() {}

    /// Returns the paths that a command with `-z` prints, or empty if it fails.
    static Optional<List<Path>> paths(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        return run(environment, arguments)
                .map(names ->
                        Stream.of(names.split("\0"))
                                .filter(name -> !name.isEmpty())
                                .map(Path::of)
                                .toList());
    }

    /// Returns Git's output, or empty if Git fails or is not installed.
    static Optional<String> run(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        var builder =
                new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                        .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(environment);
        Process git;
        try {
            git = builder.start();
        } catch (IOException _) {
            return Optional.empty(); // There is no Git.
        }
        var printed = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return git.waitFor() == 0 ? Optional.of(printed) : Optional.empty();
    }
}
