package io.faultline.scenario.client;

import io.faultline.model.RecordCopier;
import io.faultline.model.cluster.NodeId;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.format.Literal;
import io.faultline.scenario.program.ProgramSettings;
import io.faultline.scenario.program.Programs;
import io.faultline.scenario.service.ServiceKind;
import io.faultline.toolchain.Libraries;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// The servers of PostgreSQL, MariaDB and Redis in which the effects of tests are compared.
///
/// @param hosts those of all programs
/// @param resolver gives the hosts of a program or an alias
public record WatchedDatabases(
        List<String> hosts,
        Function<String, List<String>> resolver,
        ClientServers servers,
        Clients clients) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final List<String> REDIS_PROGRAMS = List.of("redis-server", "valkey-server");

    /// How to connect to each SQL server. A client's `sql` takes precedence over the defaults.
    public SequencedMap<NodeId, SqlDatabase> byHost() {
        var all = new LinkedHashMap<NodeId, SqlDatabase>();
        for (var host : hosts.stream().map(NodeId::new).toList()) {
            var kind = kindOf(host).filter(it -> it.jdbcDriverCoordinates().isPresent());
            if (kind.isPresent()) {
                var name = kind.get() == ServiceKind.POSTGRES ? "postgres" : "information_schema";
                all.put(
                        host,
                        new SqlDatabase(
                                List.of(host),
                                name,
                                Optional.empty(),
                                SqlDatabase.DEFAULT_USER,
                                Optional.empty(),
                                TIMEOUT));
            }
        }
        clients.byName().values().stream()
                .flatMap(it -> it.sql().stream())
                .forEach(sql ->
                        sql.hosts().stream()
                                .flatMap(it -> resolver.apply(it.name()).stream())
                                .map(NodeId::new)
                                .forEach(it ->
                                        all.put(it, RecordCopier.in(sql, "hosts", List.of(it)))));
        return all;
    }

    /// How to connect to each server of Redis.
    public SequencedMap<NodeId, RedisDatabase> redisByHost() {
        var all = new LinkedHashMap<NodeId, RedisDatabase>();
        for (var host : hosts.stream().map(NodeId::new).toList()) {
            var settings = servers.programs().apply(host.name());
            var words = commandOf(settings);
            var program = words.stream().limit(1).map(it -> it.substring(it.lastIndexOf('/') + 1));
            if (kindOf(host).equals(Optional.of(ServiceKind.REDIS))
                    || program.anyMatch(REDIS_PROGRAMS::contains)) {
                var stated = option(words, "--port").flatMap(WatchedDatabases::parsePort);
                int port = stated.orElse(ServiceKind.REDIS.port());
                var password =
                        option(words, "--requirepass")
                                .filter(it -> !it.startsWith("$"))
                                .map(Literal::new)
                                .or(() ->
                                        Optional.ofNullable(
                                                settings.properties().get("requirepass")))
                                .or(() ->
                                        Optional.ofNullable(
                                                settings.environment().get("REDIS_PASSWORD")));
                all.put(host, new RedisDatabase(List.of(host), port, password, TIMEOUT));
            }
        }
        return all;
    }

    private static List<String> commandOf(ProgramSettings settings) {
        return settings.command().orElse(List.of()).stream().map(Literal::text).toList();
    }

    private static Optional<String> option(List<String> words, String name) {
        return words.stream().dropWhile(it -> !it.equals(name)).skip(1).findFirst();
    }

    /// `--port 0` turns off all but TLS.
    private static Optional<Integer> parsePort(String text) {
        try {
            return Optional.of(Integer.parseInt(text))
                    .filter(it -> it > 0 && it <= Character.MAX_VALUE);
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /// Whether no server is read.
    public boolean isEmpty() {
        return byHost().isEmpty() && redisByHost().isEmpty();
    }

    /// The environment does not count, because an application often shares it with its database.
    private Optional<ServiceKind> kindOf(NodeId host) {
        var settings = servers.programs().apply(host.name());
        return settings.service()
                .map(ServiceKind::protocol)
                .or(() -> settings.image().flatMap(it -> it.impliedServiceKind()))
                .filter(_ ->
                        !clients.hosts().contains(host.name())
                                && !clients.checkHosts().contains(host));
    }

    /// Their JDBC drivers.
    public Stream<Libraries> drivers() {
        return byHost().values().stream()
                .flatMap(it -> it.serverKind(servers()).jdbcDriverCoordinates().stream())
                .distinct()
                .map(it -> new Libraries(List.of(it)));
    }

    /// Those of a scenario with programs and clients.
    public static WatchedDatabases in(Scenario scenario) {
        var programs = Programs.in(scenario).orElseThrow();
        return new WatchedDatabases(
                programs.hosts(),
                programs::resolveHosts,
                new ClientServers(it -> programs.settingsOf(it).orElseThrow()),
                Clients.in(scenario).orElseThrow());
    }
}
