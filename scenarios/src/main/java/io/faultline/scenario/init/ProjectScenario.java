package io.faultline.scenario.init;

import io.faultline.model.Kind;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.format.Unbinder;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.YamlWriter;
import io.faultline.scenario.program.ProjectModule;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A scenario for a compiled project: its replicas, its backing services, a client and random
/// faults.
public final class ProjectScenario {

    private static final int DEFAULT_PORT = 8080;
    private static final int MAX_NAME = 40;
    private static final String CLIENT = "client";

    private static final List<String> PORTS =
            List.of("server.port", "micronaut.server.port", "quarkus.http.port");
    private static final List<String> PREFIXES =
            List.of(
                    "server.servlet.context-path",
                    "spring.mvc.servlet.path",
                    "spring.webflux.base-path");

    /// Names that a program cannot have, or that the scenario gives to other hosts.
    private static final List<String> RESERVED =
            List.of("db", "cache", "events", "zk", CLIENT, "coordinator", "libraries");

    private final ProjectModule module;
    private final String project;
    private final String name;
    private final ApplicationConfig config;
    private final BackingServices services;
    private final Optional<Integer> port;
    private final List<HttpRoute> routes;
    private final Optional<ClientDraft> client;

    /// @param module one with a main class
    /// @param project the project's directory, relative to the scenario file
    /// @throws IllegalArgumentException if the project's configuration is invalid
    public ProjectScenario(ProjectModule module, Path project) throws IOException {
        this.module = module;
        this.project = project.toString().isEmpty() ? "." : project.toString();
        this.name = hostname(module.directory());
        this.config = new ApplicationConfig(module.outputs());
        this.services = new BackingServices(module.dependencies(), config);
        this.port = port();
        var controllers = new Controllers(module.outputs());
        this.routes = controllers.routes();
        this.client =
                ClientDraft.of(controllers).stream()
                        .min(Comparator.comparing(draft -> draft.gaps.size()));
    }

    private static String hostname(Path directory) {
        var name =
                String.valueOf(directory.getFileName())
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceAll("^[^a-z]+|-$", "");
        return name.isEmpty() || name.length() > MAX_NAME || RESERVED.contains(name) ? "app" : name;
    }

    /// A random port, or one from the environment, is replaced by the default.
    private Optional<Integer> port() {
        var key = PORTS.stream().filter(config.keys()::contains).findFirst();
        var given =
                key.flatMap(config::get)
                        .map(String::strip)
                        .filter(it -> it.matches("[1-9][0-9]{0,4}"))
                        .map(Integer::valueOf);
        if (key.isPresent() && given.isEmpty()) {
            services.set(key.get(), Integer.toString(DEFAULT_PORT));
        }
        boolean hasServer =
                key.isPresent()
                        || services.has("spring-webmvc", "spring-webflux", "spring-boot-jersey");
        return given.or(() -> Optional.of(DEFAULT_PORT).filter(_ -> hasServer));
    }

    /// What was found in the project, one line each.
    public List<String> findings() {
        var lines = new ArrayList<String>();
        lines.add("main class " + module.mainClasses().getFirst());
        port.ifPresent(it -> lines.add("port " + it));
        services.hosts.forEach(
                (service, host) -> lines.add(Kind.name(service) + ", as host " + host));
        client.ifPresent(it -> lines.add("routes " + it.write + " and " + it.list));
        return lines;
    }

    /// What the user has to complete, one line each.
    public List<String> gaps() {
        var gaps = new ArrayList<>(services.gaps());
        if (module.mainClasses().size() > 1) {
            gaps.add("check main; the candidates are " + String.join(", ", module.mainClasses()));
        }
        if (port.isEmpty()) {
            gaps.add("set the client's port; the configuration names none");
        }
        client.ifPresentOrElse(
                it -> gaps.addAll(it.gaps),
                () ->
                        gaps.add(
                                "give the client a request that stores $id (write) and one that"
                                        + " returns all stored ids (list); "
                                        + knownRoutes()));
        if (services.has("spring-security-web")) {
            gaps.add("add credentials to the client's headers; the project uses Spring Security");
        }
        if (!hasClient()) {
            gaps.add("then uncomment clients and expect; until then, no data is checked");
        }
        return gaps;
    }

    private String knownRoutes() {
        return routes.isEmpty()
                ? "no Spring or JAX-RS routes were found"
                : routes.stream()
                        .map(HttpRoute::toString)
                        .limit(10)
                        .collect(Collectors.joining(", ", "the routes include ", ""));
    }

    /// What the client assumes but the code does not reveal.
    public Optional<String> assumption() {
        return client.filter(_ -> hasClient()).map(ClientDraft::assumption);
    }

    private boolean hasClient() {
        return port.isPresent() && client.filter(it -> it.gaps.isEmpty()).isPresent();
    }

    /// The scenario file. A client that is incomplete is written as a comment.
    public String text() {
        var checks =
                yaml(
                        "clients", map(CLIENT, clientSettings()),
                        "expect", map("always", List.of("exactly-once")));
        return Stream.concat(gaps().stream().map(gap -> "To do: " + gap), assumption().stream())
                        .map(YamlWriter::comment)
                        .collect(Collectors.joining())
                + yaml("apiVersion", Scenario.API_VERSION, "name", name, "programs", programs())
                + (hasClient()
                        ? checks
                        : checks.lines().map(YamlWriter::comment).collect(Collectors.joining())
                                + yaml(
                                        "phases",
                                        map("warmup", "10s", "chaos", "30s", "quiet", "15s")))
                + yaml("swarm", map("faults", 6));
    }

    /// Replicas share data only through a backing service.
    private Map<String, Object> programs() {
        var program = map("project", escaped(project));
        if (module.mainClasses().size() > 1) {
            program.put("main", escaped(module.mainClasses().getFirst()));
        }
        if (!services.hosts.isEmpty()) {
            program.put("replicas", 2);
        }
        program.put("restartAfter", "1s");
        if (!services.environment.isEmpty()) {
            var environment = new LinkedHashMap<>(services.environment);
            environment.replaceAll((_, value) -> escaped(value));
            program.put("environment", environment);
        }
        var programs = map(name, program);
        services.hosts.forEach((service, host) -> programs.put(host, map("service", service)));
        return programs;
    }

    private Map<String, Object> clientSettings() {
        int retries = client.filter(ClientDraft::isIdempotent).isPresent() ? 2 : 0;
        var http =
                map(
                        "hosts",
                        List.of(name),
                        "port",
                        port.orElse(DEFAULT_PORT),
                        "timeout",
                        "2s",
                        "retries",
                        retries);
        var prefix =
                PREFIXES.stream()
                        .flatMap(key -> config.get(key).stream())
                        .map(path ->
                                path.endsWith("/") ? path.substring(0, path.length() - 1) : path)
                        .collect(Collectors.joining());
        var settings = map("http", http);
        settings.putAll(
                client.map(it -> it.requests(prefix))
                        .orElse(
                                map(
                                        "write",
                                                map(
                                                        "post",
                                                        "/PATH",
                                                        "json",
                                                        map("key", ClientDraft.ID)),
                                        "list", map("get", "/PATH", "ids", "$[*].key"))));
        return settings;
    }

    /// A dollar sign would begin a parameter.
    private static String escaped(String text) {
        return text.replace("$", "$$");
    }

    private static String yaml(Object... entries) {
        return YamlWriter.write((Mapping) Unbinder.any(map(entries)));
    }

    /// @param entries keys, each followed by its value
    private static Map<String, Object> map(Object... entries) {
        var map = new LinkedHashMap<String, Object>();
        for (int i = 0; i < entries.length; i += 2) {
            map.put((String) entries[i], entries[i + 1]);
        }
        return map;
    }
}
