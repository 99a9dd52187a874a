package io.faultline.scenario.client;

import com.jayway.jsonpath.InvalidPathException;
import com.jayway.jsonpath.JsonPath;

import io.faultline.driver.ClientDriver;
import io.faultline.scenario.program.ClassPath;
import io.faultline.scenario.program.Libraries;
import io.faultline.scenario.program.SourceFile;
import io.faultline.scenario.service.ServiceKind;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The classes of a client's process. An HTTP client needs only what comes with Faultline.
public final class DriverClassPath {

    /// Without it, SLF4J warns on standard error that it has no provider.
    private static final String VERBOSITY = "slf4j.internal.verbosity";

    static final Map<String, String> PROPERTIES = Map.of(VERBOSITY, "ERROR");

    /// One class of each jar.
    private static final List<String> BUNDLED =
            List.of(
                    ClientDriver.class.getName(),
                    "com.jayway.jsonpath.JsonPath",
                    "net.minidev.json.JSONValue",
                    "net.minidev.asm.BeansAccess",
                    "org.slf4j.LoggerFactory");

    private DriverClassPath() {}

    /// Maven fetches Kafka's client library, Jedis and the JDBC driver on first use.
    ///
    /// @param services the backing service of each host
    /// @throws IllegalArgumentException if it cannot
    public static List<Path> of(
            DeclaredClient client, Function<String, Optional<ServiceKind>> services) {
        var fetched =
                Stream.of(
                                client.kafka().map(_ -> ServiceKind.kafkaClients()),
                                client.redis().map(_ -> ServiceKind.jedis()),
                                client.sql().flatMap(sql -> sql.kind(services).jdbcDriver()))
                        .flatMap(Optional::stream)
                        .map(library -> new Libraries(List.of(library)).classPath())
                        .flatMap(text -> ClassPath.of(text, "client").places().stream());
        return Stream.concat(BUNDLED.stream().map(DriverClassPath::location), fetched)
                .distinct()
                .toList();
    }

    /// The directory with [io.faultline.client.Pacing].
    static Path pacing() {
        try {
            return SourceFile.clients();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path location(String name) {
        try {
            var type = Class.forName(name, false, DriverClassPath.class.getClassLoader());
            return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (ClassNotFoundException | URISyntaxException e) {
            throw new IllegalStateException("cannot locate " + name + ", which clients need", e);
        }
    }

    /// Why the library that the client will use rejects a JSONPath, if it does.
    public static Optional<String> mistakeIn(String path) {
        PROPERTIES.forEach(System.getProperties()::putIfAbsent);
        try {
            JsonPath.compile(path);
            return Optional.empty();
        } catch (InvalidPathException | IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        }
    }
}
