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
                        "another program, whose settings it has where nothing else is said here;"
                                + " none if left out")
                Optional<String> like,
        @Setting(
                        "the full name of the class whose main is called; if left out, that of"
                                + " like, or the one that classPath names if it is one jar, as with"
                                + " java -jar")
                Optional<String> main,
        @Setting("what main is given") List<Literal> arguments,
        @Setting("what lies in its working directory, which is its own; nothing if left out")
                Optional<ProgramFiles> files,
        @Setting("system properties, beside those that every JVM has")
                Map<String, Literal> properties,
        @Setting("environment variables; it sees no others") Map<String, Literal> environment,
        @Setting("where its classes are, as java takes it; as for all programs if left out")
                Optional<String> classPath,
        @Setting(
                        "when it starts, counted from the end of the warm-up like the times of"
                            + " faults; if left out, at the start of the run, before the warm-up")
                Optional<Duration> starts,
        @Setting(
                        "how long after it has ended by itself it is started again; if left out, it"
                                + " is not")
                Optional<Duration> restartAfter,
        @Setting("whether its assert statements are executed; as for all programs if left out")
                Optional<Boolean> enableAssertions) {

    public ProgramSettings {
        arguments = List.copyOf(arguments);
        properties = Collections.unmodifiableMap(new LinkedHashMap<>(properties));
        environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
        if (main.isEmpty() && like.isEmpty()) {
            throw new IllegalArgumentException(
                    "a program needs main, the full name of its class, or like, another program,"
                            + " or one jar as its classPath, which names it");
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
