package io.faultline.toolchain;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A compiled module of a user's Maven or Gradle [Project], with its runtime class path.
///
/// @param directory the directory of the module's build file
/// @param outputs the directories with the module's own classes and resources
/// @param dependencies the rest of the runtime class path, in the build's order
/// @param mainClasses the candidates for the main class
/// @param launcher the executable jar, if the module runs only after its framework has packaged it
public record ProjectModule(
        Path directory,
        List<Path> outputs,
        List<Path> dependencies,
        List<String> mainClasses,
        Optional<Path> launcher) {

    public ProjectModule {
        outputs = List.copyOf(outputs);
        dependencies = List.copyOf(dependencies);
        mainClasses = List.copyOf(mainClasses);
    }

    /// Its runtime class path, in java's syntax.
    public String classPath() {
        return launcher.map(Path::toString)
                .orElseGet(() ->
                        joinClassPath(
                                Stream.concat(outputs.stream(), dependencies.stream()).toList()));
    }

    static String joinClassPath(List<Path> places) {
        return places.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    static List<Path> splitClassPath(String classPath) {
        return Stream.of(classPath.strip().split(File.pathSeparator))
                .filter(place -> !place.isEmpty())
                .map(Path::of)
                .toList();
    }
}
