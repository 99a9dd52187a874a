package io.faultline.scenario.init;

import io.faultline.scenario.service.ServiceKind;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Detects which databases and brokers a user's module needs, from its dependencies and
/// configuration. For the scenario that `init` generates, it assigns each a simulated host and
/// computes the configuration overrides that point the module at that host.
final class BackingServices {

    /// Client libraries of servers that Faultline does not provide.
    private static final Map<String, String> UNSUPPORTED_CLIENTS =
            new TreeMap<>(
                    Map.of(
                            "mssql-jdbc",
                            "SQL Server",
                            "amqp-client",
                            "RabbitMQ",
                            "java-driver-core",
                            "Cassandra",
                            "elasticsearch-java",
                            "Elasticsearch"));

    /// The URL, user and password of a framework's default data source, by an artifact that reads
    /// them.
    private static final Map<String, List<String>> DATA_SOURCES =
            new TreeMap<>(
                    Map.of(
                            "spring-jdbc",
                                    List.of(
                                            "spring.datasource.url",
                                            "spring.datasource.username",
                                            "spring.datasource.password"),
                            "quarkus-agroal",
                                    List.of(
                                            "quarkus.datasource.jdbc.url",
                                            "quarkus.datasource.username",
                                            "quarkus.datasource.password"),
                            "micronaut-jdbc",
                                    List.of(
                                            "datasources.default.url",
                                            "datasources.default.username",
                                            "datasources.default.password")));

    /// The name of each service's host.
    final Map<ServiceKind, String> hosts = new EnumMap<>(ServiceKind.class);

    /// The new values of settings, by their names.
    final Map<String, String> overrides = new LinkedHashMap<>();

    private final List<String> todoItems = new ArrayList<>();
    private final Dependencies dependencies;
    private final ApplicationConfig config;
    private final Function<ServiceKind, String> hostnames;
    private Optional<Database> database = Optional.empty();

    /// The relational database of the module.
    record Database(SqlDialect dialect, String host, String name) {}

    BackingServices(
            Dependencies dependencies,
            ApplicationConfig config,
            Function<ServiceKind, String> hostnames) {
        this.dependencies = dependencies;
        this.config = config;
        this.hostnames = hostnames;
        configureSql();
        addIfUsed(
                ServiceKind.REDIS,
                this::configureRedis,
                "lettuce-core",
                "jedis",
                "redisson",
                "vertx-redis-client");
        addIfUsed(ServiceKind.MONGODB, this::configureMongoDb, "mongodb-driver-core");
        addIfUsed(ServiceKind.KAFKA, this::configureKafka, "kafka-clients");
        addIfUsed(ServiceKind.ZOOKEEPER, this::configureZooKeeper, "zookeeper");
        UNSUPPORTED_CLIENTS.forEach((jar, name) -> {
            if (dependencies.has(jar)) {
                todoItems.add(
                        "the project has a %s client, but there is no such service; add a JVM server under programs, or disable the client"
                                .formatted(name));
            }
        });
    }

    /// The settings with the Spring profile whose database Faultline can run, if the active ones
    /// have none.
    static ApplicationConfig withServerProfile(
            Dependencies dependencies, ApplicationConfig config) {
        var dialects = SqlDialect.available(dependencies);
        if (!dependencies.has("spring-boot")
                || dialects.stream().anyMatch(it -> !urls(config, it).isEmpty())) {
            return config;
        }
        var url = DATA_SOURCES.get("spring-jdbc").getFirst();
        var withoutProfile = config.with(ApplicationConfig.PROFILES, "").get(url);
        var kept =
                config.activeProfiles().stream()
                        .filter(it ->
                                config.with(ApplicationConfig.PROFILES, it)
                                        .get(url)
                                        .equals(withoutProfile))
                        .toList();
        return dialects.stream()
                .flatMap(dialect ->
                        config.knownProfiles().stream()
                                .sorted(Comparator.comparing(it -> it.contains("test")))
                                .map(profile ->
                                        config.with(
                                                ApplicationConfig.PROFILES,
                                                Stream.concat(Stream.of(profile), kept.stream())
                                                        .collect(Collectors.joining(","))))
                                .filter(it -> !urls(it, dialect).isEmpty()))
                .findFirst()
                .orElse(config);
    }

    private static List<String> urls(ApplicationConfig config, SqlDialect dialect) {
        return config.keys().stream()
                .filter(key -> dialect.matches(config.partiallyResolved(key)))
                .toList();
    }

    Optional<Database> database() {
        return database;
    }

    /// The Kafka topics that the configuration names.
    List<String> topics() {
        return keys(it ->
                        hosts.containsKey(ServiceKind.KAFKA)
                                && (it.endsWith("topic") || it.endsWith("topicname")))
                .stream()
                .flatMap(it -> config.get(it).stream())
                .distinct()
                .toList();
    }

    /// What the user has to complete.
    List<String> todoItems() {
        var unset =
                config
                        .required(
                                overrides.keySet().stream()
                                        .map(ApplicationConfig::normaliseKey)
                                        .toList())
                        .stream();
        return Stream.concat(
                        todoItems.stream(),
                        unset.map("set %s under environment; it has no default"::formatted))
                .toList();
    }

    /// A driver that no URL names is an unused alternative, unless it is the first one and no URL
    /// names any.
    private void configureSql() {
        var dialects = SqlDialect.available(dependencies);
        var named = dialects.stream().filter(it -> !urls(config, it).isEmpty()).findFirst();
        named.or(() -> dialects.stream().findFirst())
                .ifPresent(dialect ->
                        addIfUsed(
                                dialect.service,
                                host -> {
                                    var keys = urls(config, dialect);
                                    keys.forEach(key ->
                                            set(
                                                    key,
                                                    dialect.withHost(
                                                            config.partiallyResolved(key), host)));
                                    var url =
                                            keys.stream()
                                                    .map(config::partiallyResolved)
                                                    .findFirst()
                                                    .orElse("jdbc:" + dialect.scheme + ":");
                                    database =
                                            Optional.of(
                                                    new Database(
                                                            dialect, host, dialect.database(url)));
                                    DATA_SOURCES.forEach((artifact, names) -> {
                                        if (dependencies.has(artifact)
                                                && dependencies.readsEnvironment()) {
                                            if (keys.isEmpty()) {
                                                set(names.getFirst(), dialect.withHost(url, host));
                                            }
                                            names.stream()
                                                    .skip(1)
                                                    .filter(key -> config.get(key).isEmpty())
                                                    .forEach(key -> set(key, dialect.superuser));
                                        }
                                    });
                                }));
    }

    private void configureRedis(String host) {
        var port = Integer.toString(ServiceKind.REDIS.port());
        boolean hasAddress = false;
        for (var key : keys(it -> it.contains("redis"))) {
            if (key.endsWith("port") && !config.get(key).equals(Optional.of(port))) {
                set(key, port);
            } else if (Stream.of("host", "hosts", "url", "uri").anyMatch(key::endsWith)) {
                set(key, key.endsWith("host") ? host : "redis://" + host + ":" + port);
                hasAddress = true;
            }
        }
        if (!hasAddress && dependencies.has("spring-data-redis")) {
            dependencies
                    .version("spring-boot")
                    .ifPresent(version ->
                            set(
                                    version.startsWith("2.")
                                            ? "spring.redis.host"
                                            : "spring.data.redis.host",
                                    host));
        }
    }

    /// The simulated server has no accounts, so the URL loses its credentials.
    private void configureMongoDb(String host) {
        var keys = keys(it -> config.partiallyResolved(it).startsWith("mongodb"));
        keys.removeIf(key -> !config.partiallyResolved(key).contains("://"));
        for (var key : keys) {
            var parts = config.partiallyResolved(key).split("\\?")[0].split("/");
            set(key, "mongodb://" + host + "/" + (parts.length > 3 ? parts[3] : "test"));
        }
        if (keys.isEmpty() && dependencies.has("spring-data-mongodb")) {
            dependencies
                    .version("spring-boot")
                    .ifPresent(version ->
                            set(
                                    version.compareTo("4") < 0
                                            ? "spring.data.mongodb.host"
                                            : "spring.mongodb.host",
                                    host));
        }
    }

    private void configureKafka(String host) {
        var address = host + ":" + ServiceKind.KAFKA.port();
        keys(it -> it.endsWith("bootstrapservers") || it.endsWith("kafkabinderbrokers"))
                .forEach(key -> set(key, address));
        if (dependencies.has("spring-boot") && dependencies.has("spring-kafka")) {
            set("spring.kafka.bootstrap-servers", address);
        } else if (dependencies.has("quarkus-kafka-client", "micronaut-kafka")) {
            set("kafka.bootstrap.servers", address);
        }
    }

    private void configureZooKeeper(String host) {
        var address = host + ":" + ServiceKind.ZOOKEEPER.port();
        keys(it ->
                        it.contains("zookeeper")
                                && (it.endsWith("connectstring") || it.endsWith("connect")))
                .forEach(key -> set(key, address));
        if (dependencies.has("spring-cloud-zookeeper-core")) {
            set("spring.cloud.zookeeper.connect-string", address);
        }
    }

    private List<String> keys(Predicate<String> wanted) {
        return config.keys().stream()
                .filter(wanted)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    void set(String property, String value) {
        overrides.put(config.originalName(property), value);
    }

    /// Adds a service, unless artifacts are given and the module has none of them.
    ///
    /// @param configure sets the settings for the service's host
    private void addIfUsed(ServiceKind service, Consumer<String> configure, String... artifacts) {
        if (artifacts.length > 0 && !dependencies.has(artifacts)) {
            return;
        }
        int before = overrides.size();
        var host = hostnames.apply(service);
        hosts.put(service, host);
        configure.accept(host);
        boolean isInEnvironment =
                config.environment().values().stream()
                        .anyMatch(it -> List.of(it.split("[/:@,]")).contains(host));
        if (!isInEnvironment
                && (overrides.size() == before
                        || !dependencies.readsEnvironment()
                                && !dependencies.has("dropwizard-core"))) {
            todoItems.add(
                    "make the program connect to %s:%s, through its environment, properties or arguments"
                            .formatted(host, service.port()));
        }
    }
}
