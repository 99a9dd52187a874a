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
/// @param outputDirectories the directories with the module's own classes and resources
/// @param dependencies the rest of the runtime class path, in the build's order
/// @param mainClasses the candidates for the main class
/// @param launcherJar the executable jar, if the module runs only after its framework has packaged
///   it
public record ProjectModule(
        Path directory,
        List<Path> outputDirectories,
        List<Path> dependencies,
        List<String> mainClasses,
        Optional<Path> launcherJar) {

    public ProjectModule {
        outputDirectories = List.copyOf(outputDirectories);
        dependencies = List.copyOf(dependencies);
        mainClasses = List.copyOf(mainClasses);
    }

    /// Its runtime class path, in java's syntax.
    public String classPath() {
        return launcherJar
                .map(Path::toString)
                .orElseGet(() ->
                        joinClassPath(
                                Stream.concat(outputDirectories.stream(), dependencies.stream())
                                        .toList()));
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
