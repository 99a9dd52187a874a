package io.faultline.scenario.program;

import io.faultline.jdk.Launch.CommandResult;
import io.faultline.model.runtime.Executable;
import io.faultline.model.runtime.launch.JarManifest;
import io.faultline.model.runtime.launch.JvmOptions;
import io.faultline.model.runtime.launch.LaunchSpec;
import io.faultline.scenario.format.Literal;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// Combines the sources of a program's JVM options, as the `java` command does.
///
/// @param sharedOptions the `jvmOptions` of all programs
/// @param sharedAssertions the `enableAssertions` of all programs
public record ProgramLaunch(
        ProgramSettings settings, List<String> sharedOptions, boolean sharedAssertions) {

    /// The environment variables whose options come before the command line, in order.
    static final List<String> LEADING_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS");

    /// The environment variable whose options come after it.
    static final String TRAILING_VARIABLE = "_JAVA_OPTIONS";

    /// The options that the scenario gives the program. A later one overrides an earlier one.
    public JvmOptions options() {
        var words = new ArrayList<String>();
        LEADING_VARIABLES.forEach(name -> words.addAll(variable(name)));
        words.addAll(sharedOptions);
        settings.jvmOptions().ifPresent(words::addAll);
        words.addAll(variable(TRAILING_VARIABLE));
        var options = JvmOptions.parse(words, sharedAssertions);
        return settings.enableAssertions().map(options::withAssertions).orElse(options);
    }

    private List<String> variable(String name) {
        return JvmOptions.split(settings.environment().getOrDefault(name, new Literal("")).text());
    }

    /// The program's code and launch settings. The manifest of the first jar applies if it names
    /// the main class, as with `java -jar`.
    public Executable executable(List<Path> classPath) {
        var main = settings.main().orElseThrow();
        var options =
                classPath.stream()
                        .findFirst()
                        .map(JarManifest::of)
                        .filter(manifest -> manifest.get("Main-Class").equals(main))
                        .map(manifest -> manifest.addTo(options()))
                        .orElseGet(this::options);
        var commands = new HashMap<String, CommandResult>(); // looked up, never iterated
        settings.commands()
                .ifPresent(all -> all.forEach((line, it) -> commands.put(line, it.result())));
        return new Executable(
                classPath, main, new LaunchSpec(options, commands, List.of(), Optional.empty()));
    }
}
