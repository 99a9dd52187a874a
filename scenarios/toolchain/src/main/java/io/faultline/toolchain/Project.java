package io.faultline.toolchain;

import io.faultline.model.Setting;
import io.faultline.model.Shorthand;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The `project` setting of a program in a scenario: the directory of a Maven or Gradle project,
/// with build arguments and JDK version. [ProjectModules] builds the project.
@Shorthand("directory")
public record Project(
        @Setting("the directory of the project, or of one of its modules") String directory,
        @Setting("more arguments for Maven or Gradle, such as -Pprod; default: none")
                Optional<List<String>> arguments,
        @Setting(
                        "the major version of the JDK that runs the build, as in 21; default: the"
                                + " JDK in JAVA_HOME or on the PATH")
                Optional<Integer> jdk) {

    private static final int MIN_JDK_VERSION = 8;

    public Project {
        arguments = arguments.map(List::copyOf);
        if (jdk.filter(version -> version < MIN_JDK_VERSION).isPresent()) {
            throw new IllegalArgumentException(
                    "jdk must be a major version of Java, such as 17 or 21; got " + jdk.get());
        }
    }

    /// Another directory with the same build settings.
    public Project in(Path other) {
        return new Project(other.toString(), arguments, jdk);
    }

    /// Whether a directory has a Maven or Gradle build file.
    public static boolean hasBuildFile(Path directory) {
        return ProjectBuild.isProject(directory);
    }
}
