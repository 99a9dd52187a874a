package io.faultline.toolchain;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Expands `${property}` in the values of a POM. Several profiles may define a property, so a value
/// can have several expansions. The directories of the build expand to paths relative to the
/// module.
///
/// @param definitions the properties of the arguments, POMs and settings
record MavenProperties(
        Path moduleDirectory,
        Path rootDirectory,
        BuildEnvironment environment,
        List<Map.Entry<String, String>> definitions) {

    private static final Pattern PROPERTY_REFERENCE = Pattern.compile("\\$\\{([^${}]*)}");

    /// Ends the expansion of a property that refers to itself.
    private static final int MAX_SUBSTITUTION_STEPS = 12;

    private static final int MAX_EXPANSIONS = 64;

    /// All expansions of a text. An unknown property before a `/` is assumed to be the build's root
    /// directory, because that is what plugins most often put into a property.
    Stream<String> expand(String text) {
        return expand(text, MAX_SUBSTITUTION_STEPS, true).limit(MAX_EXPANSIONS);
    }

    /// The expansions in which every property is known.
    Stream<String> expandWithoutGuessing(String text) {
        return expand(text, MAX_SUBSTITUTION_STEPS, false).limit(MAX_EXPANSIONS);
    }

    private Stream<String> expand(String text, int steps, boolean mayGuess) {
        var reference = PROPERTY_REFERENCE.matcher(text);
        if (!reference.find()) {
            return Stream.of(text);
        }
        var before = text.substring(0, reference.start());
        var after = text.substring(reference.end());
        return steps == 0
                ? Stream.empty()
                : propertyValues(reference.group(1), mayGuess && after.startsWith("/")).stream()
                        .flatMap(value -> expand(before + value + after, steps - 1, mayGuess));
    }

    private List<String> propertyValues(String name, boolean mayBeRoot) {
        var top = List.of("./" + moduleDirectory.relativize(rootDirectory));
        var defined =
                definitions.stream()
                        .filter(it -> it.getKey().equals(name))
                        .map(Map.Entry::getValue)
                        .distinct()
                        .toList();
        if (!defined.isEmpty() || name.startsWith("project.build.")) {
            return defined;
        }
        if (name.startsWith("env.")) {
            return environment.get(name.substring("env.".length())).stream().toList();
        }
        return switch (name) {
            case "basedir", "project.basedir", "pom.basedir", "project.baseUri" -> List.of(".");
            case "project.parent.basedir" -> List.of("..");
            case "user.home" -> environment.homeDirectories().map(Path::toString).toList();
            case "maven.multiModuleProjectDirectory", "session.executionRootDirectory" -> top;
            default -> mayBeRoot ? top : List.of();
        };
    }
}
