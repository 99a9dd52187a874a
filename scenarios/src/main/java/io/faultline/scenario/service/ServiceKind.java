package io.faultline.scenario.service;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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

    private static final String LOG_LEVEL = "org.slf4j.simpleLogger.defaultLogLevel";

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
            case REDIS -> substitute("redis.RedisSubstitute", Map.of(LOG_LEVEL, "off"));
            case KAFKA -> kafka(host, hosts, lines(overrides));
            case ZOOKEEPER -> zooKeeper(host, hosts, lines(overrides));
        };
    }

    /// The settings as lines of a properties file, in which the last value of a key wins.
    private static String lines(Map<String, String> settings) {
        var properties = new Properties();
        properties.putAll(settings);
        var text = new ByteArrayOutputStream();
        try {
            properties.store(text, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString(StandardCharsets.ISO_8859_1)
                .lines()
                .filter(line -> !line.startsWith("#")) // The current date.
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    private ServiceLaunch substitute(String main, Map<String, String> properties) {
        return new ServiceLaunch(
                "io.faultline.substitute." + main,
                List.of(Integer.toString(port), "/data"),
                properties,
                Map.of());
    }

    /// The internal topics have 3 partitions instead of 50, because every seed creates them.
    private ServiceLaunch kafka(String host, List<String> hosts, String overrides) {
        int id = hosts.indexOf(host) + 1;
        int copies = Math.min(3, hosts.size());
        var voters =
                IntStream.range(0, hosts.size())
                        .mapToObj(i -> (i + 1) + "@" + hosts.get(i) + ":9093")
                        .collect(Collectors.joining(","));
        var settings =
                """
                process.roles=broker,controller
                node.id=%1$s
                listeners=PLAINTEXT://%2$s:%3$s,CONTROLLER://%2$s:9093
                controller.quorum.voters=%4$s
                controller.listener.names=CONTROLLER
                listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
                log.dirs=/data
                default.replication.factor=%5$s
                min.insync.replicas=%6$s
                offsets.topic.replication.factor=%5$s
                offsets.topic.num.partitions=3
                transaction.state.log.replication.factor=%5$s
                transaction.state.log.min.isr=%6$s
                transaction.state.log.num.partitions=3
                """
                        .formatted(id, host, port, voters, copies, copies / 2 + 1);
        return new ServiceLaunch(
                "kafka.Kafka",
                List.of("server.properties"),
                Map.of(LOG_LEVEL, "error"),
                Map.of(
                        "server.properties",
                        settings + overrides,
                        "data/meta.properties",
                        "version=1\ncluster.id=4L6g3nShT-eMCtK--X86sw\nnode.id=" + id + "\n"));
    }

    /// ZooKeeper does not fsync its first, empty snapshot. Without `snapshot.trust.empty` it cannot
    /// restart after an early power failure, and every search would report that.
    private ServiceLaunch zooKeeper(String host, List<String> hosts, String overrides) {
        var settings =
                new StringBuilder(
                        """
                        tickTime=2000
                        initLimit=10
                        syncLimit=5
                        dataDir=/data
                        clientPort=%s
                        admin.enableServer=false
                        """
                                .formatted(port));
        for (int i = 0; hosts.size() > 1 && i < hosts.size(); i++) {
            settings.append("server.%s=%s:2888:3888\n".formatted(i + 1, hosts.get(i)));
        }
        return new ServiceLaunch(
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                List.of("zoo.cfg"),
                Map.of(
                        LOG_LEVEL,
                        "error",
                        "zookeeper.preAllocSize",
                        "64",
                        "zookeeper.snapshot.trust.empty",
                        "true"),
                Map.of(
                        "zoo.cfg",
                        settings + overrides,
                        "data/myid",
                        Integer.toString(hosts.indexOf(host) + 1)));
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
