package io.faultline.scenario.client;

import io.faultline.driver.ClientDriver;
import io.faultline.model.Backoff;
import io.faultline.model.Full;
import io.faultline.model.Part;
import io.faultline.model.Slots;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.runtime.ProcessSpec;
import io.faultline.model.workload.Arrivals;
import io.faultline.scenario.service.ServiceKind;
import io.faultline.toolchain.BundledClasses;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Builds the simulated JVM process for a client that a scenario declares. The process runs
/// [ClientDriver], and receives the client's settings as `key=value` arguments.
public final class ClientProcess {

    /// Later retries repeat the last delay.
    private static final int MOST_DELAYS = 1000;

    private final List<String> arguments = new ArrayList<>();

    private ClientProcess() {}

    /// Returns the process of one client.
    ///
    /// @param index the client's position among all clients
    /// @param services the backing service of each host
    /// @param directory the root directory of the process
    /// @param verify the duration of the phase in which the client reads the final state
    /// @param load how the request rate varies during chaos; empty for a steady rate
    /// @param probes whether each session continues after chaos until one of its writes succeeds
    public static Part of(
            String name,
            int index,
            DeclaredClient client,
            Function<String, Optional<ServiceKind>> services,
            Path directory,
            Duration verify,
            Optional<LoadProfile> load,
            boolean probes) {
        var process = new ClientProcess();
        process.add("name", name);
        process.add("index", index);
        process.add("verify", verify);
        process.add(client);
        client.sql().ifPresent(sql -> process.add(sql, sql.kind(services)));
        var classPath = new ArrayList<>(DriverClassPath.of(client, services));
        load.ifPresent(profile -> {
            process.add("load", profile.text(0));
            classPath.add(BundledClasses.clients());
        });
        if (probes) {
            process.add("probes", true);
        }
        return new ProcessSpec(
                        new NodeId(name),
                        classPath,
                        ClientDriver.class.getName(),
                        process.arguments,
                        DriverClassPath.PROPERTIES,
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
                    redis.password().ifPresent(password -> add("redis.password", password));
                });
        add("operations", List.copyOf(client.operations().keySet()));
        client.operations().forEach(this::addRequest);
        if (ClientWorkload.of(client.operations().keySet()) == ClientWorkload.REGISTERS) {
            add("write.overwrites", true);
        }
    }

    private void add(Backoff backoff, int retries) {
        add(
                "http.backoff.delays",
                IntStream.rangeClosed(1, Math.min(retries, MOST_DELAYS))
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
        add("sql.user", sql.user());
        add("sql.timeout", sql.timeout());
        sql.password().ifPresent(password -> add("sql.password", password));
    }

    private void addRequest(String name, RequestTemplate request) {
        add(name + ".operation", name);
        add(name + ".repeatable", ClientWorkload.isRepeatable(name, request));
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
