package io.faultline.toolchain;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A project that a test edits and builds, in an environment that the test controls.
final class ProjectFiles {

    final Path directory;
    final Map<String, String> variables = new HashMap<>(System.getenv());

    /// One sentence for each build.
    final List<String> buildMessages = new ArrayList<>();

    /// @param temporary gets the project as `work/shop`
    ProjectFiles(Path temporary) throws IOException {
        directory = Files.createDirectories(temporary.toRealPath().resolve("work/shop"));
        variables.remove("FAULTLINE_REBUILD");
    }

    Path path(String file) {
        return directory.resolve(file).normalize();
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(path(file).getParent());
        Files.writeString(path(file), text);
    }

    void delete(String file) throws IOException {
        CacheEntry.delete(path(file));
    }

    static String pom(String content) {
        return """
        <project><modelVersion>4.0.0</modelVersion>
          <groupId>example</groupId><artifactId>shop</artifactId><version>1</version>%s
        </project>
        """
                .formatted(content);
    }

    BuildEnvironment environment() {
        return new BuildEnvironment(Map.copyOf(variables));
    }

    /// The digest of the inputs, without running a build.
    String digest() {
        var layout = ProjectBuild.of(directory, List.of(), environment()).layout(BuildLayout.EMPTY);
        return new BuildInputs(layout, environment()).digest();
    }

    ProjectModule module() {
        return new ProjectModules(
                        new Project(directory.toString(), Optional.empty(), Optional.empty()))
                .module(environment(), buildMessages::add);
    }

    /// The text of a file on the class path after a build; null if there is none.
    String resource(String name) {
        for (var place : ProjectModule.splitClassPath(module().classPath())) {
            try {
                if (Files.exists(place.resolve(name))) {
                    return Files.readString(place.resolve(name));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return null;
    }
}
