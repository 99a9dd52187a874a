package io.faultline.scenario.service;

import io.faultline.scenario.format.Literal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

/// The backing services, such as databases and brokers, that a scenario can start on simulated
/// hosts by name. Knows each service's port and libraries, and how to launch it.
public enum ServiceKind {
    /// PostgreSQL.
    POSTGRES(5432),
    /// Redis, or Valkey if only that is installed.
    REDIS(6379),
    /// Valkey.
    VALKEY(6379),
    /// Apache Kafka in KRaft mode; every broker is also a controller.
    KAFKA(9092),
    /// Apache ZooKeeper.
    ZOOKEEPER(2181),
    /// MariaDB.
    MARIADB(3306),
    /// MongoDB: a standalone server, or a replica set.
    MONGODB(27_017),
    /// etcd.
    ETCD(2379);

    /// The first whose storage tool has the method that the starter calls, and that supports Java
    /// 24 and later, which have no security manager (KIP-1006).
    private static final Version OLDEST_KAFKA = Version.parse("3.9.1");

    private final int port;

    ServiceKind(int port) {
        this.port = port;
    }

    /// The port for clients.
    public int port() {
        return port;
    }

    /// The kind whose clients can talk to it.
    public ServiceKind protocol() {
        return this == VALKEY ? REDIS : this;
    }

    /// The real server, if it is a Linux program instead of a Java one.
    public Optional<NativeServer> nativeServer() {
        return Optional.ofNullable(
                switch (this) {
                    case POSTGRES -> new PostgresLaunch();
                    case REDIS -> RedisLaunch.ofRedis();
                    case VALKEY -> RedisLaunch.ofValkey();
                    case MARIADB -> new MariaDbLaunch();
                    case MONGODB -> new MongoDbLaunch();
                    case ETCD -> new EtcdLaunch();
                    case KAFKA, ZOOKEEPER -> null;
                });
    }

    /// A package of conda-forge with its default version.
    public static String condaSpecification(String name) {
        return name + "=" + defaultVersionOf(name);
    }

    /// The release of a service that runs as a Java program: the stated one, or else the default.
    ///
    /// @throws IllegalArgumentException if the stated version names no release that can run
    public String javaRelease(ServerSettings settings) {
        var name = name().toLowerCase(Locale.ROOT);
        var latest = defaultVersionOf(name);
        var wanted = settings.version().map(Literal::text).orElse(latest);
        if ((latest + ".").startsWith(wanted + ".")) {
            return latest;
        }
        if (!wanted.matches("\\d+\\.\\d+\\.\\d+")) {
            throw new IllegalArgumentException(
                    "version of %s must be a whole release, as in %s; got '%s'"
                            .formatted(name, latest, wanted));
        }
        if (this == KAFKA && Version.parse(wanted).compareTo(OLDEST_KAFKA) < 0) {
            throw new IllegalArgumentException(
                    "version of kafka must be %s or later; got '%s'"
                            .formatted(OLDEST_KAFKA, wanted));
        }
        return wanted;
    }

    /// The service's Maven libraries, each as `group:artifact:version`.
    public List<String> mavenLibraries(ServerSettings settings) {
        var logger = "org.slf4j:slf4j-simple:" + defaultVersionOf("slf4j");
        return switch (this) {
            case POSTGRES, REDIS, VALKEY, MARIADB, MONGODB, ETCD -> List.of();
            case KAFKA -> List.of(logger, "org.apache.kafka:kafka_2.13:" + javaRelease(settings));
            case ZOOKEEPER ->
                    List.of(
                            logger,
                            "org.apache.zookeeper:zookeeper:" + javaRelease(settings),
                            mavenCoordinates("io.dropwizard.metrics", "metrics-core"),
                            mavenCoordinates("org.xerial.snappy", "snappy-java"));
        };
    }

    /// The client library of the same release as [#KAFKA], as `group:artifact:version`.
    public static String kafkaClientsCoordinates() {
        return "org.apache.kafka:kafka-clients:" + defaultVersionOf("kafka");
    }

    /// The client library for [#REDIS], as `group:artifact:version`.
    public static String jedis() {
        return mavenCoordinates("redis.clients", "jedis");
    }

    /// The client library for [#MONGODB], as `group:artifact:version`.
    public static String mongoDbDriverCoordinates() {
        return mavenCoordinates("org.mongodb", "mongodb-driver-sync");
    }

    /// The JDBC driver as `group:artifact:version`, if the service is a SQL database.
    public Optional<String> jdbcDriverCoordinates() {
        return switch (this) {
            case POSTGRES -> Optional.of("org.postgresql:postgresql:" + defaultVersionOf("pgjdbc"));
            case MARIADB ->
                    Optional.of(mavenCoordinates("org.mariadb.jdbc", "mariadb-java-client"));
            case REDIS, VALKEY, KAFKA, ZOOKEEPER, MONGODB, ETCD -> Optional.empty();
        };
    }

    /// @throws IllegalArgumentException if the service cannot run on this number of hosts
    public void checkReplicas(int replicas) {
        if (this == MARIADB && replicas != 1) {
            throw new IllegalArgumentException(
                    "replicas of %s must be 1, because Faultline does not set up its replication; got %s"
                            .formatted(name().toLowerCase(Locale.ROOT), replicas));
        }
    }

    /// How the service starts as a Java program.
    ///
    /// @param host the name of the host to start
    /// @param hosts all hosts of the service, in the order of their replica numbers
    /// @param overrides settings for the configuration file of Kafka or ZooKeeper
    public ServiceLaunch javaLaunch(
            String host, List<String> hosts, Map<String, String> overrides) {

        return switch (this) {
            case POSTGRES, REDIS, VALKEY, MARIADB, MONGODB, ETCD ->
                    throw new IllegalStateException(this + " is no Java program");
            case KAFKA -> KafkaLaunch.of(host, hosts, port, overrides);
            case ZOOKEEPER -> ZooKeeperLaunch.of(host, hosts, port, overrides);
        };
    }

    /// @throws IllegalArgumentException if a setting does not apply to this service
    public void checkServerSettings(ServerSettings settings) {
        var name = name().toLowerCase(Locale.ROOT);
        if (nativeServer().isEmpty()) {
            if (settings.path().isPresent()) {
                throw new IllegalArgumentException(
                        "'path' applies to native servers; choose a release of %s with 'version'"
                                .formatted(name));
            }
            javaRelease(settings);
        }
        if (settings.init().isPresent() && this != POSTGRES && this != MARIADB) {
            throw new IllegalArgumentException(
                    "'init' applies to postgres and mariadb; remove it from " + name);
        }
        if (settings.superuser().isPresent() && this != POSTGRES) {
            throw new IllegalArgumentException(
                    "'superuser' applies to postgres; remove it from " + name);
        }
    }

    private static String mavenCoordinates(String group, String artifact) {
        return group + ":" + artifact + ":" + defaultVersionOf(artifact);
    }

    /// @param name of a library, or of a package of conda-forge
    public static String defaultVersionOf(String name) {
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
