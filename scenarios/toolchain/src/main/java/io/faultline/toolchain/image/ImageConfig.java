package io.faultline.toolchain.image;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The settings with which an image starts its container.
///
/// @param environment in the image's order
/// @param user as in a Dockerfile's `USER`; empty if the image sets none
/// @param workingDirectory empty if the image sets none
/// @param exposedPorts the TCP ports, in ascending order
/// @param volumes sorted
/// @param healthCheck empty also for `HEALTHCHECK NONE`
public record ImageConfig(
        List<String> entrypoint,
        List<String> command,
        Map<String, String> environment,
        String user,
        String workingDirectory,
        Optional<String> stopSignal,
        List<Integer> exposedPorts,
        List<String> volumes,
        Optional<HealthCheck> healthCheck) {

    private static final Pattern PORT_RANGE =
            Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?(?:/(\\w+))?");

    public ImageConfig {
        entrypoint = List.copyOf(entrypoint);
        command = List.copyOf(command);
        environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
        exposedPorts = List.copyOf(exposedPorts);
        volumes = List.copyOf(volumes);
    }

    /// @param json the member `config` of an image's configuration
    static ImageConfig of(JsonValue json) {
        var environment = new LinkedHashMap<String, String>();
        for (var variable : json.get("Env").stringList()) {
            int equals = variable.indexOf('=');
            // Like Docker, this takes a name without a value for an unset variable.
            if (equals > 0) {
                environment.put(variable.substring(0, equals), variable.substring(equals + 1));
            }
        }
        return new ImageConfig(
                json.get("Entrypoint").stringList(),
                json.get("Cmd").stringList(),
                environment,
                json.get("User").text(),
                json.get("WorkingDir").text(),
                Optional.of(json.get("StopSignal").text()).filter(it -> !it.isEmpty()),
                json.get("ExposedPorts").memberNames().stream()
                        .flatMap(ImageConfig::parseTcpPorts)
                        .distinct()
                        .sorted()
                        .toList(),
                json.get("Volumes").memberNames().stream().sorted().toList(),
                HealthCheck.parse(json.get("Healthcheck")));
    }

    private static Stream<Integer> parseTcpPorts(String exposed) {
        var match = PORT_RANGE.matcher(exposed);
        if (!match.matches()) {
            throw ImageException.damaged(
                    "the configuration exposes '%s', which is not a port", exposed);
        }
        if (match.group(3) != null && !match.group(3).equalsIgnoreCase("tcp")) {
            return Stream.empty();
        }
        int first = Integer.parseInt(match.group(1));
        int last = match.group(2) == null ? first : Integer.parseInt(match.group(2));
        return IntStream.rangeClosed(first, last).boxed();
    }
}
