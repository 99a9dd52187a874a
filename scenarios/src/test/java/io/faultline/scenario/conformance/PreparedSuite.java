package io.faultline.scenario.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

/// A [LibrarySuite] that has been downloaded and unpacked.
///
/// @param classPath begins with the directory of the tests and of `RunTests`
/// @param testClasses the names of the test classes, sorted
record PreparedSuite(List<Path> classPath, List<String> testClasses) {

    private static final String JUNIT_VERSION = "5.14.4";
    private static final List<String> JUNIT_ENGINE_ARTIFACTS =
            List.of(
                    "org.junit.jupiter:junit-jupiter:" + JUNIT_VERSION,
                    "org.junit.vintage:junit-vintage-engine:" + JUNIT_VERSION,
                    "org.junit.platform:junit-platform-launcher:1.14.4");

    static PreparedSuite of(LibrarySuite suite, Path directory)
            throws IOException, InterruptedException {
        var classPath = new ArrayList<>(resolveJars(suite, directory));
        var tests = directory.resolve("test-classes");
        var classes = unpackAndListClasses(classPath.set(0, tests), tests);
        var errors = new ByteArrayOutputStream();
        int code =
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                errors,
                                "-proc:none",
                                "-cp",
                                joinClassPath(classPath),
                                "-d",
                                tests.toString(),
                                "src/test/resources/conformance/RunTests.java");
        assertThat(code).as(errors::toString).isZero();
        return new PreparedSuite(classPath, classes.stream().filter(suite::includesClass).toList());
    }

    PreparedSuite filterClasses(Predicate<String> names) {
        return new PreparedSuite(classPath, testClasses.stream().filter(names).toList());
    }

    static String joinClassPath(List<Path> classPath) {
        return classPath.stream()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    /// Returns the jars, beginning with that of the tests.
    private static List<Path> resolveJars(LibrarySuite suite, Path directory)
            throws IOException, InterruptedException {
        var alone =
                "<exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>";
        var dependencies =
                dependencyXml(suite.testArtifact(), "<classifier>tests</classifier>" + alone)
                        + Stream.concat(
                                        JUNIT_ENGINE_ARTIFACTS.stream(),
                                        suite.dependencies().stream())
                                .map(it -> dependencyXml(it, ""))
                                .collect(Collectors.joining());
        var project =
                Files.writeString(
                        directory.resolve("pom.xml"),
                        """
                        <project>
                          <modelVersion>4.0.0</modelVersion>
                          <groupId>tests</groupId><artifactId>tests</artifactId><version>1</version>
                          <dependencies>%s</dependencies>
                        </project>
                        """
                                .formatted(dependencies));
        var found = directory.resolve("classpath");
        var log = directory.resolve("maven.log");
        var maven =
                new ProcessBuilder(
                                "../mvnw",
                                "-B",
                                "-q",
                                "-f",
                                project.toString(),
                                "dependency:build-classpath",
                                "-Dmdep.outputFile=" + found)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        int code = maven.start().waitFor();
        assertThat(code).as(Files.readString(log)).isZero();
        return Stream.of(Files.readString(found).strip().split(File.pathSeparator))
                .map(Path::of)
                .toList();
    }

    private static String dependencyXml(String coordinates, String more) {
        var parts = coordinates.split(":");
        return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>%s</dependency>"
                .formatted(parts[0], parts[1], parts[2], more);
    }

    /// Many tests open their resources as files. Returns the names of the top-level classes.
    private static List<String> unpackAndListClasses(Path jar, Path to) throws IOException {
        var classes = new ArrayList<String>();
        try (var zip = FileSystems.newFileSystem(jar);
                var files = Files.walk(zip.getPath("/"))) {
            for (var file : files.filter(Files::isRegularFile).sorted().toList()) {
                var name = file.toString().substring(1);
                Files.createDirectories(to.resolve(name).getParent());
                Files.copy(file, to.resolve(name));
                if (name.endsWith(".class") && !name.contains("$")) {
                    classes.add(name.substring(0, name.lastIndexOf('.')).replace('/', '.'));
                }
            }
        }
        return classes;
    }
}
