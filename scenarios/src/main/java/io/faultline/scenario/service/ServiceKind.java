package io.faultline.scenario.service;

import io.faultline.starter.KafkaStarter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

/// A backing service that runs on simulated hosts.
public enum ServiceKind {
    /// A substitute for PostgreSQL, built on H2.
    POSTGRES(5432),
    /// A substitute for Redis, built on jedis-mock.
    REDIS(6379),
    /// Apache Kafka in KRaft mode; every broker is also a controller.
    KAFKA(9092),
    /// Apache ZooKeeper.
    ZOOKEEPER(2181);

    private final int port;

    ServiceKind(int port) {
        this.port = port;
    }

    /// The port for clients.
    public int port() {
        return port;
    }

    /// Whether the server is Faultline's own instead of the real one.
    public boolean isSubstitute() {
        return this == POSTGRES || this == REDIS;
    }

    /// The package with Faultline's classes that run on its hosts, if there are any.
    public Optional<String> ownPackage() {
        return switch (this) {
            case POSTGRES, REDIS -> Optional.of("io.faultline.substitute");
            case KAFKA -> Optional.of(KafkaStarter.class.getPackageName());
            case ZOOKEEPER -> Optional.empty();
        };
    }

    /// Its libraries, each as `group:artifact:version`.
    public List<String> libraries() {
        var logger = "org.slf4j:slf4j-simple:" + version("slf4j");
        return switch (this) {
            case POSTGRES -> List.of(library("com.h2database", "h2"));
            case REDIS -> List.of(logger, library("com.github.fppt", "jedis-mock"));
            case KAFKA -> List.of(logger, "org.apache.kafka:kafka_2.13:" + version("kafka"));
            case ZOOKEEPER ->
                    List.of(
                            logger,
                            library("org.apache.zookeeper", "zookeeper"),
                            library("io.dropwizard.metrics", "metrics-core"),
                            library("org.xerial.snappy", "snappy-java"));
        };
    }

    /// The client library of the same release as [#KAFKA], as `group:artifact:version`.
    public static String kafkaClients() {
        return "org.apache.kafka:kafka-clients:" + version("kafka");
    }

    /// @throws IllegalArgumentException if the service cannot run on this number of hosts
    public void checkReplicas(int replicas) {
        if (isSubstitute() && replicas != 1) {
            throw new IllegalArgumentException(
                    "replicas of %s must be 1, because its substitute does not replicate; got %s"
                            .formatted(name().toLowerCase(Locale.ROOT), replicas));
        }
    }

    /// @param host the name of the host to start
    /// @param hosts all hosts of the service, in the order of their replica numbers
    /// @param overrides settings for the configuration file of Kafka or ZooKeeper
    public ServiceLaunch launch(String host, List<String> hosts, Map<String, String> overrides) {
        checkReplicas(hosts.size());
        return switch (this) {
            case POSTGRES -> substitute("postgres.PostgresServer", Map.of());
            case REDIS ->
                    substitute("redis.RedisSubstitute", Map.of(ServiceLaunch.LOG_LEVEL, "off"));
            case KAFKA -> KafkaLaunch.of(host, hosts, port, overrides);
            case ZOOKEEPER -> ZooKeeperLaunch.of(host, hosts, port, overrides);
        };
    }

    private ServiceLaunch substitute(String main, Map<String, String> properties) {
        return new ServiceLaunch(
                "io.faultline.substitute." + main,
                List.of(Integer.toString(port), "/data"),
                properties,
                Map.of());
    }

    private static String library(String group, String artifact) {
        return group + ":" + artifact + ":" + version(artifact);
    }

    private static String version(String name) {
        try (var in = ServiceKind.class.getResourceAsStream("versions.properties")) {
            var versions = new Properties();
            versions.load(
                    Objects.requireNonNull(in, "the build did not write versions.properties"));
            return versions.getProperty(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
