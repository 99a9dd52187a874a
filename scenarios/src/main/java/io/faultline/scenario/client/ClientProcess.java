package io.faultline.scenario.client;

import io.faultline.driver.ClientDriver;
import io.faultline.model.Backoff;
import io.faultline.model.Full;
import io.faultline.model.Part;
import io.faultline.model.Slots;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.runtime.ProcessSpec;
import io.faultline.model.workload.Arrivals;
import io.faultline.scenario.service.ContainerServer.Account;
import io.faultline.scenario.service.ServiceKind;
import io.faultline.toolchain.BundledClasses;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Builds the simulated JVM process for a client that a scenario declares. The process runs
/// [ClientDriver], and receives the client's settings as `key=value` arguments.
public final class ClientProcess {

    /// Later retries repeat the last delay.
    private static final int MAX_RETRY_DELAYS = 1000;

    private final List<String> arguments = new ArrayList<>();

    private ClientProcess() {}

    /// Returns the process of one client.
    ///
    /// @param index the client's position among all clients
    /// @param directory the root directory of the process
    /// @param verify the duration of the phase in which the client reads the final state
    /// @param load how the request rate varies during chaos; empty for a steady rate
    /// @param probes whether each session continues after chaos until one of its writes succeeds
    public static Part of(
            String name,
            int index,
            DeclaredClient client,
            ClientServers servers,
            Path directory,
            Duration verify,
            Optional<LoadProfile> load,
            boolean probes) {
        var process = new ClientProcess();
        process.add("name", name);
        process.add("index", index);
        process.add("verify", verify);
        process.add(client);
        client.sql().ifPresent(sql -> process.add(sql, sql.kind(servers)));
        process.addAccounts(client, servers);
        var classPath = new ArrayList<>(DriverClassPath.of(client, servers));
        load.ifPresent(profile -> {
            process.add("load", profile.text(0));
            classPath.add(BundledClasses.clientClassPath());
        });
        if (probes) {
            process.add("probes", true);
        }
        return new ProcessSpec(
                        new NodeId(name),
                        classPath,
                        ClientDriver.class.getName(),
                        process.arguments,
                        DriverClassPath.properties(client.setsHostHeader()),
                        Map.of(),
                        Optional.of(directory),
                        Duration.ZERO,
                        Optional.empty())
                .named(name);
    }

    private void add(DeclaredClient client) {
        add("rate", client.rate().perSecond());
        add("concurrency", client.sessions());
        if (client.isOpenLoop()) {
            add("arrivals", client.arrivals().orElse(Arrivals.RANDOM).name());
            add(
                    "schedule",
                    client.schedule().orElse(List.of()).stream()
                            .map(it -> it.at().toNanos() + " " + it.perSecond())
                            .toList());
        }
        add("keys", client.keys());
        add("id", client.id().name());
        add("accounts", client.accounts());
        add("setup.steps", IntStream.range(0, client.setup().size()).boxed().toList());
        for (int i = 0; i < client.setup().size(); i++) {
            addRequest("setup." + i, client.setup().get(i));
        }
        client.http()
                .ifPresent(http -> {
                    add("http.hosts", http.hosts());
                    add("http.port", http.port());
                    if (http.tls()) {
                        add("http.tls", true);
                    }
                    add("http.timeout", http.timeout());
                    add("http.retries", http.retries());
                    http.backoff().ifPresent(it -> add(it, http.retries()));
                    if (!http.base64().isEmpty()) {
                        add("http.base64", http.base64());
                    }
                    add("http.ok", http.ok());
                    add("http.refused", http.refused());
                    http.headers().forEach((name, value) -> add("http.headers." + name, value));
                });
        client.kafka()
                .ifPresent(kafka -> {
                    add("kafka.hosts", kafka.hosts());
                    add("kafka.port", kafka.port());
                    add("kafka.timeout", kafka.timeout());
                    kafka.properties()
                            .forEach((key, value) -> add("kafka.properties." + key, value));
                });
        client.redis()
                .ifPresent(redis -> {
                    add("redis.hosts", redis.hosts());
                    add("redis.port", redis.port());
                    add("redis.timeout", redis.timeout());
                });
        client.mongodb()
                .ifPresent(mongodb -> {
                    add("mongodb.hosts", mongodb.hosts());
                    add("mongodb.port", mongodb.port());
                    add("mongodb.database", mongodb.database());
                    add("mongodb.authSource", mongodb.authSource());
                    add("mongodb.timeout", mongodb.timeout());
                });
        if (client.onlyReads()) {
            add("read.mustExist", true);
        }
        add("operations", List.copyOf(client.operations().keySet()));
        client.operations().forEach(this::addRequest);
        if (ClientWorkload.of(client.operations().keySet()) == ClientWorkload.REGISTERS) {
            add("write.overwrites", true);
        }
    }

    private void add(Backoff backoff, int retries) {
        add(
                "http.backoff.delays",
                IntStream.rangeClosed(1, Math.min(retries, MAX_RETRY_DELAYS))
                        .mapToObj(it -> backoff.after(it).toNanos())
                        .toList());
        add("http.backoff.slots", backoff.jitter() instanceof Slots(int slots) ? slots : 1);
        if (backoff.jitter() instanceof Full) {
            add("http.backoff.uniform", true);
        }
    }

    private void add(SqlDatabase sql, ServiceKind kind) {
        add("sql.hosts", sql.hosts());
        add("sql.port", sql.port().orElse(kind.port()));
        add("sql.server", kind.name());
        add("sql.database", sql.database());
        add("sql.timeout", sql.timeout());
    }

    private void addAccounts(DeclaredClient client, ClientServers servers) {
        client.sql().ifPresent(sql -> addAccount("sql", sql.account(servers)));
        client.mongodb()
                .flatMap(it ->
                        servers.account(
                                it.hosts().getFirst(),
                                ServiceKind.MONGODB,
                                it.user(),
                                it.password()))
                .ifPresent(it -> addAccount("mongodb", it));
        client.redis()
                .flatMap(it ->
                        servers.account(
                                it.hosts().getFirst(),
                                ServiceKind.REDIS,
                                Optional.of("default"),
                                it.password()))
                .flatMap(Account::password)
                .ifPresent(it -> add("redis.password", it));
    }

    private void addAccount(String protocol, Account account) {
        add(protocol + ".user", account.user());
        account.password().ifPresent(password -> add(protocol + ".password", password));
    }

    private void addRequest(String name, RequestTemplate request) {
        add(name + ".operation", name);
        add(name + ".repeatable", ClientWorkload.isSafeToRetry(name, request));
        request.target()
                .ifPresent(target -> {
                    add(name + ".method", target.getKey());
                    add(name + ".path", target.getValue());
                });
        request.topic().ifPresent(topic -> add(name + ".topic", topic));
        request.query().ifPresent(query -> add(name + ".query", query));
        for (int i = 0; i < request.command().size(); i++) {
            add(name + ".command." + i, request.command().get(i));
        }
        request.collection().ifPresent(collection -> add(name + ".collection", collection));
        // An argument's key ends at the first '=', which the name of a field may contain.
        request.form()
                .orElse(Map.of())
                .forEach((field, value) ->
                        add(
                                name + ".form." + URLEncoder.encode(field, StandardCharsets.UTF_8),
                                value));
        request.key().ifPresent(key -> add(name + ".key", key));
        request.headers().forEach((header, value) -> add(name + ".headers." + header, value));
        request.json().ifPresent(json -> add(name + ".json", json.text()));
        request.body().ifPresent(body -> add(name + ".body", body));
        request.ok().ifPresent(path -> add(name + ".ok", path));
        request.pageParameter().ifPresent(parameter -> add(name + ".pageParameter", parameter));
        request.save().forEach((value, path) -> add(name + ".save." + value, path));
        request.selector().ifPresent(path -> add(name + ".select", path));
    }

    private void add(String key, Object value) {
        arguments.add(
                key
                        + "="
                        + (value instanceof List<?> list
                                ? list.stream()
                                        .map(Object::toString)
                                        .collect(Collectors.joining(" "))
                                : value));
    }
}
