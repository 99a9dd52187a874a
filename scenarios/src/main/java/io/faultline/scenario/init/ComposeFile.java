package io.faultline.scenario.init;

import io.faultline.scenario.service.ServiceKind;

import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.CoreSchema;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The services in a project's Docker Compose files. `init` takes host names, environment variables
/// and database init scripts from them for the generated scenario.
record ComposeFile(List<Service> services) {

    private static final int MAX_EXTENDS = 5;

    /// By the last part of the name of an image.
    private static final Map<String, ServiceKind> IMAGES =
            Map.of(
                    "postgres",
                    ServiceKind.POSTGRES,
                    "postgresql",
                    ServiceKind.POSTGRES,
                    "mysql",
                    ServiceKind.MARIADB,
                    "mariadb",
                    ServiceKind.MARIADB,
                    "redis",
                    ServiceKind.REDIS,
                    "valkey",
                    ServiceKind.REDIS,
                    "mongo",
                    ServiceKind.MONGODB,
                    "kafka",
                    ServiceKind.KAFKA,
                    "cp-kafka",
                    ServiceKind.KAFKA,
                    "zookeeper",
                    ServiceKind.ZOOKEEPER);

    /// @param image without its registry, owner and tag
    /// @param context the directory from which its image is built
    /// @param initScripts the SQL files that are mounted for the first start of a database
    record Service(
            Path file,
            String name,
            String image,
            Optional<Path> context,
            Map<String, String> environment,
            List<Path> initScripts) {

        Optional<ServiceKind> kind() {
            return Optional.ofNullable(IMAGES.get(image));
        }
    }

    /// A file that is not valid YAML has no services.
    static ComposeFile read(List<Path> files) {
        var services = new ArrayList<Service>();
        for (var file : files) {
            map(load(file).get("services"))
                    .forEach((name, _) -> services.add(service(file, "" + name, 0)));
        }
        return new ComposeFile(services);
    }

    /// The service that runs a module: it is built from its directory, or has one of its names.
    Optional<Service> running(Path module, Collection<String> names) {
        var wanted = names.stream().map(ComposeFile::plain).toList();
        return services.stream()
                .filter(it -> it.kind().isEmpty())
                .filter(it ->
                        it.context.equals(Optional.of(module))
                                || wanted.contains(plain(it.image))
                                || wanted.contains(plain(it.name)))
                .findFirst();
    }

    /// The first service of a kind.
    Optional<Service> providing(ServiceKind kind) {
        return services.stream().filter(it -> it.kind().equals(Optional.of(kind))).findFirst();
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }

    private static Service service(Path file, String name, int depth) {
        var settings = map(map(load(file).get("services")).get(name));
        var extended =
                settings.get("extends") instanceof String other
                        ? Map.of("service", other)
                        : map(settings.get("extends"));
        var base =
                Optional.ofNullable(extended.get("service"))
                        .filter(_ -> depth < MAX_EXTENDS)
                        .map(other ->
                                service(
                                        extended.get("file") instanceof String path
                                                ? file.resolveSibling(path).normalize()
                                                : file,
                                        "" + other,
                                        depth + 1));
        var environment = new LinkedHashMap<>(base.map(Service::environment).orElse(Map.of()));
        map(settings.get("environment"))
                .forEach((key, value) ->
                        interpolated(value).ifPresent(text -> environment.put("" + key, text)));
        list(settings.get("environment"))
                .map(it -> it.split("=", 2))
                .filter(it -> it.length == 2)
                .forEach(it -> interpolated(it[1]).ifPresent(text -> environment.put(it[0], text)));
        var build =
                settings.get("build") instanceof Map<?, ?> full
                        ? Objects.toString(full.get("context"), ".")
                        : settings.get("build");
        var scripts =
                list(settings.get("volumes"))
                        .map(it -> it.split(":"))
                        .filter(it ->
                                it.length > 1 && it[1].startsWith("/docker-entrypoint-initdb.d"))
                        .map(it -> file.resolveSibling(it[0]).normalize())
                        .flatMap(it ->
                                Files.isDirectory(it)
                                        ? DescriptorFiles.in(it, 1).stream()
                                        : Stream.of(it))
                        .filter(it -> it.toString().endsWith(".sql") && Files.isRegularFile(it));
        return new Service(
                file,
                name,
                interpolated(settings.get("image"))
                        .map(it -> it.substring(it.lastIndexOf('/') + 1).split("[:@]")[0])
                        .or(() -> base.map(Service::image))
                        .orElse(""),
                Optional.ofNullable(build)
                        .map(it -> file.resolveSibling("" + it).normalize())
                        .or(() -> base.flatMap(Service::context)),
                environment,
                Stream.concat(base.stream().flatMap(it -> it.initScripts.stream()), scripts)
                        .toList());
    }

    /// A value with the defaults of its variables; empty if a variable has none.
    private static Optional<String> interpolated(Object value) {
        var missing = new ArrayList<String>();
        return Optional.ofNullable(value)
                .map(it ->
                        PropertyPlaceholders.resolve(
                                it.toString().replace(":-", ":"), _ -> Optional.empty(), missing))
                .filter(_ -> missing.isEmpty());
    }

    private static Map<?, ?> load(Path file) {
        try (var in = Files.newInputStream(file)) {
            return map(
                    new Load(LoadSettings.builder().setSchema(new CoreSchema()).build())
                            .loadFromInputStream(in));
        } catch (IOException | YamlEngineException _) {
            return Map.of();
        }
    }

    private static Map<?, ?> map(Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }

    private static Stream<String> list(Object value) {
        return value instanceof List<?> list ? list.stream().map(String::valueOf) : Stream.empty();
    }
}
