package io.faultline.scenario.program;

import io.faultline.model.Setting;
import io.faultline.scenario.format.Literal;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A program as it is, on a machine of its own.
public record ProgramSettings(
        @Setting(
                        "another program from which this one inherits the settings that it does not"
                                + " specify; default: none")
                Optional<String> like,
        @Setting(
                        "the fully qualified name of the main class; default: inherited through"
                            + " like, or the jar's Main-Class if classPath is a single jar, as with"
                            + " java -jar")
                Optional<String> main,
        @Setting("the arguments of main") List<Literal> arguments,
        @Setting("the initial contents of the program's private working directory; default: empty")
                Optional<ProgramFiles> files,
        @Setting("system properties, in addition to the JVM's standard ones")
                Map<String, Literal> properties,
        @Setting("environment variables; the program sees no others")
                Map<String, Literal> environment,
        @Setting("the program's class path, in java's syntax; default: programs.classPath")
                Optional<String> classPath,
        @Setting(
                        "the start time, counted from the end of the warm-up like fault times;"
                                + " default: the start of the run, before the warm-up")
                Optional<Duration> starts,
        @Setting(
                        "the delay before the program is restarted after it exits by itself;"
                                + " default: no restart")
                Optional<Duration> restartAfter,
        @Setting(
                        "whether to enable the program's assert statements; default:"
                                + " programs.enableAssertions")
                Optional<Boolean> enableAssertions) {

    public ProgramSettings {
        arguments = List.copyOf(arguments);
        properties = Collections.unmodifiableMap(new LinkedHashMap<>(properties));
        environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
        if (main.isEmpty() && like.isEmpty()) {
            throw new IllegalArgumentException(
                    "a program must have main (a fully qualified class name), like (another"
                            + " program), or a single jar with a Main-Class as its classPath");
        }
        if (restartAfter.filter(Duration::isNegative).isPresent()) {
            throw new IllegalArgumentException("restartAfter must not be negative");
        }
    }

    /// What is said here, and where nothing is, what is said of another program.
    public ProgramSettings besides(ProgramSettings other) {
        return new ProgramSettings(
                other.like,
                main.or(other::main),
                arguments.isEmpty() ? other.arguments : arguments,
                files.map(own -> other.files.map(own::besides).orElse(own)).or(other::files),
                with(other.properties, properties),
                with(other.environment, environment),
                classPath.or(other::classPath),
                starts.or(other::starts),
                restartAfter.or(other::restartAfter),
                enableAssertions.or(other::enableAssertions));
    }

    private static Map<String, Literal> with(Map<String, Literal> some, Map<String, Literal> more) {
        var all = new LinkedHashMap<>(some);
        all.putAll(more);
        return all;
    }
}
