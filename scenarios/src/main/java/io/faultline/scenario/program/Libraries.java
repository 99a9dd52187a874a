package io.faultline.scenario.program;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Libraries of Maven repositories. The user's own Maven finds them and all that they need, so they
/// come from where it is set up to get them.
///
/// @param names each as `group:artifact:version`
public record Libraries(List<String> names) {

    private static final Pattern NAME = Pattern.compile("[\\w.-]+:[\\w.-]+:[\\w.-]+");

    private static final String MAVEN =
            System.getProperty("os.name").startsWith("Windows") ? "mvn.cmd" : "mvn";

    private static final String PROJECT =
            """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>programs</groupId><artifactId>programs</artifactId><version>1</version>
              <dependencies>%s</dependencies>
            </project>
            """;

    private static final String LIBRARY =
            "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>"
                    + "</dependency>";

    public Libraries {
        names = List.copyOf(names);
        for (var name : names) {
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "a library must be group:artifact:version, as in org.apache.zookeeper:zookeeper:3.9.6; got '%s'"
                                .formatted(name));
            }
        }
    }

    /// Their jars, as a class path. It is kept, since Maven takes seconds to find it.
    ///
    /// @throws IllegalArgumentException if Maven does not
    public String classPath() {
        var entry = CacheEntry.of("classpath", names.toString());
        try {
            if (!areThere(read(entry))) {
                entry.invalidate();
            }
            return read(entry);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String read(CacheEntry entry) throws IOException {
        var kept = entry.get(to -> Files.writeString(to.resolve("classpath"), find()));
        return Files.readString(kept.resolve("classpath"));
    }

    private static boolean areThere(String classPath) {
        return Arrays.stream(classPath.split(File.pathSeparator))
                .allMatch(jar -> Files.exists(Path.of(jar)));
    }

    private String find() throws IOException {
        var folder = Files.createTempDirectory("faultline-libraries-");
        var project = folder.resolve("pom.xml");
        var found = folder.resolve("classpath");
        try {
            Files.writeString(
                    project,
                    PROJECT.formatted(
                            names.stream()
                                    .map(name -> LIBRARY.formatted((Object[]) name.split(":")))
                                    .collect(Collectors.joining())));
            var maven =
                    start(
                            "-B",
                            "-q",
                            "-f",
                            project.toString(),
                            "dependency:build-classpath",
                            "-DincludeScope=runtime",
                            "-Dmdep.outputFile=" + found);
            maven.getOutputStream().close();
            var said = new String(maven.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (maven.onExit().join().exitValue() != 0) {
                throw new IllegalArgumentException(
                        "Maven cannot resolve the libraries: "
                                + said.lines()
                                        .filter(line -> line.contains("ERROR"))
                                        .findFirst()
                                        .orElse(said));
            }
            return Files.readString(found).strip();
        } finally {
            Files.deleteIfExists(project);
            Files.deleteIfExists(found);
            Files.delete(folder);
        }
    }

    private static Process start(String... arguments) {
        var command = new ArrayList<>(List.of(MAVEN));
        command.addAll(List.of(arguments));
        try {
            return new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "libraries requires Maven, which cannot be started; install it, or put the jars"
                            + " in a directory and use classPath: lib/*",
                    e);
        }
    }
}
