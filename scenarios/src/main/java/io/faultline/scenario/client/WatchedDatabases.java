package io.faultline.scenario.client;

import io.faultline.model.RecordCopier;
import io.faultline.model.cluster.NodeId;
import io.faultline.scenario.service.ServiceKind;
import io.faultline.toolchain.Libraries;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// The servers of PostgreSQL and MariaDB in which the effects of tests are compared.
///
/// @param hosts those of all programs
/// @param resolver gives the hosts of a program or an alias
public record WatchedDatabases(
        List<String> hosts,
        Function<String, List<String>> resolver,
        ClientServers servers,
        Clients clients) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// How to connect to each. A client's `sql` takes precedence over the defaults.
    public SequencedMap<NodeId, SqlDatabase> byHost() {
        var all = new LinkedHashMap<NodeId, SqlDatabase>();
        for (var host : hosts.stream().map(NodeId::new).toList()) {
            kindOf(host)
                    .ifPresent(kind ->
                            all.put(
                                    host,
                                    new SqlDatabase(
                                            List.of(host),
                                            kind == ServiceKind.POSTGRES
                                                    ? "postgres"
                                                    : "information_schema",
                                            Optional.empty(),
                                            SqlDatabase.DEFAULT_USER,
                                            Optional.empty(),
                                            TIMEOUT)));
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

    /// The environment does not count, because an application often shares it with its database.
    private Optional<ServiceKind> kindOf(NodeId host) {
        var settings = servers.programs().apply(host.name());
        return settings.service()
                .or(() -> settings.image().flatMap(it -> it.impliedServiceKind()))
                .filter(it ->
                        it.jdbcDriverCoordinates().isPresent()
                                && !clients.hosts().contains(host.name())
                                && !clients.checkHosts().contains(host));
    }

    /// Their JDBC drivers.
    public Stream<Libraries> drivers() {
        return byHost().values().stream()
                .flatMap(it -> it.serverKind(servers()).jdbcDriverCoordinates().stream())
                .distinct()
                .map(it -> new Libraries(List.of(it)));
    }
}
