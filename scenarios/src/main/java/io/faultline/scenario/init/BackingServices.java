package io.faultline.scenario.init;

import io.faultline.scenario.service.ServiceKind;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The services that a project connects to, and the environment variables that point it at their
/// simulated hosts.
final class BackingServices {

    private static final String DATASOURCE = "spring.datasource.";

    /// Client libraries of servers that Faultline does not provide.
    private static final Map<String, String> UNSUPPORTED =
            new TreeMap<>(
                    Map.of(
                            "mysql-connector-j", "MySQL",
                            "mariadb-java-client", "MariaDB",
                            "mssql-jdbc", "SQL Server",
                            "mongodb-driver-core", "MongoDB",
                            "amqp-client", "RabbitMQ",
                            "java-driver-core", "Cassandra",
                            "elasticsearch-java", "Elasticsearch"));

    /// The name of each service's host.
    final Map<ServiceKind, String> hosts = new EnumMap<>(ServiceKind.class);

    final Map<String, String> environment = new LinkedHashMap<>();

    private final List<String> gaps = new ArrayList<>();

    private final List<String> jars;
    private final ApplicationConfig config;

    BackingServices(List<Path> dependencies, ApplicationConfig config) {
        this.jars = dependencies.stream().map(jar -> jar.getFileName().toString()).toList();
        this.config = config;
        if (has("postgresql", "r2dbc-postgresql")) {
            postgres();
        }
        if (has("lettuce-core", "jedis", "redisson")) {
            redis();
        }
        if (has("kafka-clients")) {
            kafka();
        }
        if (has("zookeeper")) {
            zooKeeper();
        }
        UNSUPPORTED.forEach((jar, name) -> {
            if (has(jar)) {
                gaps.add(
                        "the project has a %s client, but there is no such service; add a JVM server under programs, or disable the client"
                                .formatted(name));
            }
        });
    }

    /// What the user has to complete.
    List<String> gaps() {
        var unset =
                config.required(environment.keySet()).stream()
                        .filter(name -> !environment.containsKey(name));
        return Stream.concat(
                        gaps.stream(),
                        unset.map("set %s under environment; it has no default"::formatted))
                .toList();
    }

    /// Whether the project depends on one of these artifacts.
    boolean has(String... artifacts) {
        return Stream.of(artifacts).anyMatch(artifact -> version(artifact).isPresent());
    }

    private Optional<String> version(String artifact) {
        return jars.stream()
                .filter(jar -> jar.startsWith(artifact + "-"))
                .map(jar -> jar.substring(artifact.length() + 1))
                .filter(rest -> !rest.isEmpty() && Character.isDigit(rest.charAt(0)))
                .findFirst();
    }

    private boolean isSpringBoot() {
        return has("spring-boot");
    }

    private void postgres() {
        int before = environment.size();
        for (var key : config.keys()) {
            config.get(key)
                    .filter(it ->
                            it.startsWith("jdbc:postgresql:") || it.startsWith("r2dbc:postgres"))
                    .ifPresent(url -> set(key, databaseUrl(url)));
        }
        if (isSpringBoot() && has("spring-jdbc")) {
            if (environment.size() == before) {
                set(DATASOURCE + "url", databaseUrl("jdbc:postgresql:postgres"));
            }
            Stream.of(DATASOURCE + "username", DATASOURCE + "password")
                    .filter(key -> config.get(key).isEmpty())
                    .forEach(key -> set(key, "postgres"));
        }
        add(ServiceKind.POSTGRES, "db", before);
    }

    /// A URL with the simulated host. It keeps the database and all parameters but those of TLS.
    private static String databaseUrl(String url) {
        var api = url.substring(0, url.indexOf(':') + 1);
        var base = api + "postgresql://db:" + ServiceKind.POSTGRES.port();
        try {
            var uri = new URI(url.substring(api.length()));
            if (uri.isOpaque()) {
                return base + "/" + uri.getRawSchemeSpecificPart();
            }
            var query =
                    Stream.ofNullable(uri.getRawQuery())
                            .flatMap(it -> Stream.of(it.split("&")))
                            .filter(parameter -> !parameter.startsWith("ssl"))
                            .collect(Collectors.joining("&"));
            return base + uri.getRawPath() + (query.isEmpty() ? "" : "?" + query);
        } catch (URISyntaxException _) {
            return base + "/postgres";
        }
    }

    private void redis() {
        int before = environment.size();
        var port = Integer.toString(ServiceKind.REDIS.port());
        for (var key : keys(it -> it.contains("redis"))) {
            var value = config.get(key);
            if (key.endsWith("host")) {
                set(key, "cache");
            } else if (key.endsWith(".port") && !value.equals(Optional.of(port))) {
                set(key, port);
            } else if (key.endsWith("url") || key.endsWith("uri")) {
                set(key, "redis://cache:" + port);
            }
        }
        if (isSpringBoot()
                && has("spring-data-redis")
                && environment.values().stream().noneMatch(it -> it.contains("cache"))) {
            boolean isBoot2 = version("spring-boot").orElseThrow().startsWith("2.");
            set(isBoot2 ? "spring.redis.host" : "spring.data.redis.host", "cache");
        }
        add(ServiceKind.REDIS, "cache", before);
    }

    private void kafka() {
        int before = environment.size();
        var address = "events:" + ServiceKind.KAFKA.port();
        keys(it ->
                        it.replace(".", "").endsWith("bootstrapservers")
                                || it.endsWith("kafka.binder.brokers"))
                .forEach(key -> set(key, address));
        if (isSpringBoot() && has("spring-kafka")) {
            set("spring.kafka.bootstrap-servers", address);
        }
        add(ServiceKind.KAFKA, "events", before);
    }

    private void zooKeeper() {
        int before = environment.size();
        var address = "zk:" + ServiceKind.ZOOKEEPER.port();
        keys(it ->
                        it.contains("zookeeper")
                                && (it.endsWith("connectstring") || it.endsWith("connect")))
                .forEach(key -> set(key, address));
        if (has("spring-cloud-zookeeper-core")) {
            set("spring.cloud.zookeeper.connect-string", address);
        }
        add(ServiceKind.ZOOKEEPER, "zk", before);
    }

    private List<String> keys(Predicate<String> wanted) {
        return config.keys().stream().filter(wanted).toList();
    }

    void set(String property, String value) {
        environment.put(config.variable(property), value);
    }

    /// Only a framework is known to read the environment instead of the configuration file.
    private void add(ServiceKind service, String host, int variablesBefore) {
        hosts.put(service, host);
        if (environment.size() == variablesBefore
                || !has("spring-boot", "micronaut-core", "smallrye-config")) {
            gaps.add(
                    "make the program connect to %s:%s, through its environment, properties or arguments"
                            .formatted(host, service.port()));
        }
    }
}
