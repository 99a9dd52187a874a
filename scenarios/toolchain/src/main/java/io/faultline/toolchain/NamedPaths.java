package io.faultline.toolchain;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the existing files and directories that a string in a Maven or Gradle build file may refer
/// to. These paths are treated as inputs of the build when deciding whether to rebuild.
final class NamedPaths {

    private NamedPaths() {}

    /// @param text a path, a pattern, a URL, or a list or command line with some of these
    /// @param directory where relative paths begin
    /// @param isSource whether the value is known to be an input. Otherwise an absolute directory
    ///   does not count, because it is more likely a place such as `/var/log`.
    static Stream<Path> in(String text, Path directory, boolean isSource) {
        var plain = text.replace("file://", "");
        return Stream.concat(Stream.of(plain), Stream.of(plain.split("[\\s,;:=]+")))
                .map(NamedPaths::prefixBeforeWildcards)
                .filter(word -> !word.isEmpty())
                .distinct()
                .flatMap(word ->
                        resolve(directory, word)
                                .filter(
                                        isSource || !word.startsWith("/")
                                                ? Files::exists
                                                : Files::isRegularFile)
                                .stream());
    }

    /// A pattern such as `src/**/*.java` belongs to a formatter, and would make the tests count.
    private static String prefixBeforeWildcards(String pattern) {
        int wildcard = pattern.indexOf('*');
        if (wildcard < 0) {
            return pattern;
        }
        var directory = pattern.substring(0, pattern.lastIndexOf('/', wildcard) + 1);
        return directory.equals("src/") ? "" : directory;
    }

    /// A normalised path; empty if the text cannot be one.
    static Optional<Path> resolve(Path directory, String text) {
        try {
            return Optional.of(directory.resolve(text).normalize());
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }
}
