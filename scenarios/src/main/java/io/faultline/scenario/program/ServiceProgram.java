package io.faultline.scenario.program;

import io.faultline.model.Changed;
import io.faultline.scenario.format.Literal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Turns a backing service into an ordinary program.
public final class ServiceProgram {

    private ServiceProgram() {}

    /// The settings with which one host starts: the service's own, with the user's properties,
    /// environment and files on top. Maven fetches the service's libraries on first use.
    ///
    /// @param settings of a program that names a service
    /// @param hosts all hosts of the service
    public static ProgramSettings on(String host, List<String> hosts, ProgramSettings settings) {
        var service = settings.service().orElseThrow();
        var overrides = new LinkedHashMap<String, String>();
        settings.properties().forEach((key, value) -> overrides.put(key, value.text()));
        var launch = service.launch(host, hosts, overrides);
        var own =
                Changed.in(
                        ProgramSettings.of(launch.main()),
                        "classPath",
                        Optional.of(ServiceClassPath.of(service)),
                        "enableAssertions",
                        Optional.of(false),
                        "arguments",
                        launch.arguments().stream().map(Literal::new).toList(),
                        "properties",
                        literals(launch.properties()),
                        "files",
                        Optional.of(literals(launch.files()))
                                .filter(texts -> !texts.isEmpty())
                                .map(texts -> new ProgramFiles(Optional.empty(), texts)));
        return Changed.in(settings, "service", Optional.empty(), "main", own.main()).besides(own);
    }

    private static Map<String, Literal> literals(Map<String, String> texts) {
        var literals = new LinkedHashMap<String, Literal>();
        texts.forEach((key, text) -> literals.put(key, new Literal(text)));
        return literals;
    }
}
