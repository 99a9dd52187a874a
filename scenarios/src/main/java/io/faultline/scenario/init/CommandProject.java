package io.faultline.scenario.init;

import io.faultline.scenario.format.UnicodeText;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A project in Node.js, Python or Go: how it starts, and which packages it depends on.
///
/// @param markerFile the file by which it was recognised
/// @param setupCommands the commands that prepare its database
/// @param packages the names of its dependencies, in lower case
/// @param notes what limits the meaning of a search
record CommandProject(
        Path markerFile,
        List<String> startCommand,
        List<List<String>> setupCommands,
        Set<String> packages,
        List<String> notes) {

    /// The port that a drafted command is told to listen on.
    static final int LISTEN_PORT = 8080;

    @SuppressWarnings("PMD.AvoidUsingHardCodedIP") // The wildcard address.
    static final String ALL_INTERFACES = "0.0.0.0";

    /// The project in a directory; empty if there is none that `init` can start.
    ///
    /// @throws IllegalArgumentException if it is invalid, or does not build
    static Optional<CommandProject> in(Path directory, Consumer<String> progress)
            throws IOException {
        // A service in Python or Go often has a package.json for its web pages.
        var project = GoProject.in(directory, progress);
        project = project.isPresent() ? project : PythonProject.in(directory);
        return project.isPresent() ? project : NodeProject.in(directory);
    }

    /// The text of a file, without a byte order mark; empty if there is no such file.
    static String readTextOrEmpty(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return "";
        }
        var bytes = UnicodeText.readWithinLimit(file).orElse(new byte[0]);
        try {
            return UnicodeText.decode(bytes);
        } catch (CharacterCodingException _) {
            return new String(bytes, StandardCharsets.ISO_8859_1); // Only its ASCII names matter.
        }
    }

    /// The source files of a project, the outermost first, without those of virtual environments.
    static List<Path> findSourceFiles(Path directory, String... suffixes) {
        return DescriptorFiles.in(directory, 4).stream()
                .filter(file -> Stream.of(suffixes).anyMatch(file.toString()::endsWith))
                .filter(file ->
                        !Files.exists(
                                directory
                                        .resolve(directory.relativize(file).getName(0))
                                        .resolve("pyvenv.cfg")))
                .toList();
    }
}
