package io.faultline.scenario.compose;

import io.faultline.scenario.compose.ComposeService.Restart;
import io.faultline.scenario.format.Durations;

import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// Prints a project as sorted lines of `SERVICE.KEY: VALUE`, either from our reading or from the
/// output of `docker compose config --format json`, so that the two can be compared.
final class ResolvedServices {

    private final SortedSet<String> lines = new TreeSet<>();
    private final Path directory;

    private ResolvedServices(Path directory) {
        this.directory = directory;
    }

    static List<String> of(ComposeProject project) {
        var resolved = new ResolvedServices(project.directory());
        project.services().forEach(resolved::add);
        return List.copyOf(resolved.lines);
    }

    static List<String> of(JsonNode config, Path directory) {
        var resolved = new ResolvedServices(directory);
        config.path("services").propertyNames().forEach(it -> resolved.add(it, config));
        return List.copyOf(resolved.lines);
    }

    private BiConsumer<String, Object> printer(String service) {
        return (key, value) ->
                lines.add(
                        "%s.%s: %s"
                                .formatted(service, key, value)
                                .replace(directory.toString(), ".")
                                .replace(directory.getParent().toString(), "..")
                                .replace("\n", "\\n")
                                .replace("\t", "\\t"));
    }

    private void add(ComposeService service) {
        var out = printer(service.name());
        out.accept("image", service.image());
        service.build().ifPresent(it -> out.accept("build", it.context()));
        service.command().ifPresent(it -> out.accept("command", it));
        service.entrypoint().ifPresent(it -> out.accept("entrypoint", it));
        service.user().ifPresent(it -> out.accept("user", it));
        service.workingDir().ifPresent(it -> out.accept("working_dir", it));
        service.stopSignal().ifPresent(it -> out.accept("stop_signal", it));
        out.accept("lifetime", List.of(service.restart(), service.replicas(), service.hasInit()));
        service.environment()
                .forEach((name, value) -> out.accept("environment", name + "=" + value));
        service.aliases().forEach(it -> out.accept("alias", it));
        for (var port : service.ports()) {
            out.accept(
                    "port", List.of(port.published().orElse(""), port.target(), port.protocol()));
        }
        for (var mount : service.mounts()) {
            out.accept(
                    "mount",
                    List.of(
                            mount.kind(),
                            mount.source().orElse(""),
                            mount.target(),
                            mount.isReadOnly()));
        }
        service.dependsOn()
                .forEach(it ->
                        out.accept("depends_on", List.of(it.service(), it.condition().key())));
        service.healthcheck()
                .ifPresent(check -> {
                    out.accept("test", check.test());
                    check.interval().ifPresent(it -> out.accept("interval", it));
                    check.timeout().ifPresent(it -> out.accept("timeout", it));
                    check.retries().ifPresent(it -> out.accept("retries", it));
                    check.startPeriod().ifPresent(it -> out.accept("start_period", it));
                    check.startInterval().ifPresent(it -> out.accept("start_interval", it));
                });
    }

    private void add(String name, JsonNode config) {
        var out = printer(name);
        var service = config.path("services").path(name);
        var built = (text(config.path("name")) + "-" + name).toLowerCase(Locale.ROOT);
        out.accept("image", service.has("image") ? text(service.path("image")) : built);
        present(service.path("build"), "context").ifPresent(it -> out.accept("build", text(it)));
        for (var key : List.of("command", "entrypoint")) {
            present(service, key).ifPresent(it -> out.accept(key, texts(it)));
        }
        for (var key : List.of("user", "working_dir", "stop_signal")) {
            present(service, key).ifPresent(it -> out.accept(key, text(it)));
        }
        var policy =
                present(service.at("/deploy/restart_policy"), "condition")
                        .orElse(service.path("restart"));
        var restart =
                switch (text(policy).split(":")[0]) {
                    case "", "no", "none" -> Restart.NEVER;
                    case "on-failure" -> Restart.ON_FAILURE;
                    default -> Restart.ALWAYS;
                };
        int replicas = service.at("/deploy/replicas").asInt(service.path("scale").asInt(1));
        out.accept("lifetime", List.of(restart, replicas, service.path("init").asBoolean(false)));
        service.path("environment").properties().stream()
                .filter(it -> !it.getValue().isNull())
                .forEach(it -> out.accept("environment", it.getKey() + "=" + text(it.getValue())));
        service.path("depends_on").properties().stream()
                .filter(it -> config.path("services").has(it.getKey()))
                .forEach(it ->
                        out.accept(
                                "depends_on",
                                List.of(it.getKey(), text(it.getValue().path("condition")))));
        addNetwork(out, name, config.path("services"));
        addMounts(out, service, config);
        present(service, "healthcheck").ifPresent(it -> addHealthcheck(out, it));
    }

    private static void addNetwork(BiConsumer<String, Object> out, String name, JsonNode services) {
        var service = services.path(name);
        var aliases =
                new ArrayList<>(
                        List.of(
                                text(service.path("container_name")),
                                text(service.path("hostname"))));
        service.path("networks").forEach(it -> aliases.addAll(texts(it.path("aliases"))));
        services.valueStream()
                .flatMap(it -> texts(it.path("links")).stream())
                .map(it -> List.of(it.split(":")))
                .filter(it -> it.getFirst().equals(name))
                .forEach(it -> aliases.add(it.getLast()));
        aliases.removeAll(List.of("", name));
        aliases.forEach(it -> out.accept("alias", it));
        for (var port : service.path("ports")) {
            out.accept(
                    "port",
                    Stream.of("published", "target", "protocol")
                            .map(it -> text(port.path(it)))
                            .toList());
        }
        for (var port : texts(service.path("expose"))) {
            var parts = (port + "/tcp").split("/");
            out.accept("port", List.of("", parts[0], parts[1]));
        }
    }

    private static void addMounts(
            BiConsumer<String, Object> out, JsonNode service, JsonNode config) {
        for (var volume : service.path("volumes")) {
            out.accept(
                    "mount",
                    List.of(
                            text(volume.path("type")).toUpperCase(Locale.ROOT),
                            Path.of(text(volume.path("source"))),
                            text(volume.path("target")),
                            volume.path("read_only").asBoolean(false)));
        }
        texts(service.path("tmpfs"))
                .forEach(it -> out.accept("mount", List.of("TMPFS", "", it.split(":")[0], false)));
        Map.of("secrets", "/run/secrets", "configs", "/")
                .forEach((kind, parent) -> {
                    for (var grant : service.path(kind)) {
                        var file = config.path(kind).path(text(grant.path("source"))).path("file");
                        var target = text(present(grant, "target").orElse(grant.path("source")));
                        out.accept(
                                "mount",
                                List.of("BIND", text(file), Path.of(parent).resolve(target), true));
                    }
                });
    }

    private static void addHealthcheck(BiConsumer<String, Object> out, JsonNode check) {
        out.accept(
                "test",
                check.path("disable").asBoolean(false)
                        ? List.of("NONE")
                        : texts(check.path("test")));
        present(check, "retries").ifPresent(it -> out.accept("retries", text(it)));
        for (var key : List.of("interval", "timeout", "start_period", "start_interval")) {
            present(check, key).ifPresent(it -> out.accept(key, Durations.parse(text(it))));
        }
    }

    private static Optional<JsonNode> present(JsonNode node, String key) {
        return Optional.ofNullable(node.get(key)).filter(it -> !it.isNull());
    }

    /// Compose doubles each dollar sign in its output.
    private static String text(JsonNode node) {
        return node.asString("").replace("$$", "$");
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(ResolvedServices::text).toList();
    }
}
