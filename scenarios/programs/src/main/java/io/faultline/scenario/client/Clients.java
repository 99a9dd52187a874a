package io.faultline.scenario.client;

import io.faultline.driver.IdFormat;
import io.faultline.jdk.GuestReport.Status;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.RemainingKeys;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.history.ClientReadiness;
import io.faultline.model.runtime.ClientReported;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.definition.ClientSection;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The `clients` section of a scenario: test clients that are declared in YAML, and programs that
/// are clients. The warm-up phase is extended until every client is ready.
public record Clients(
        @Setting(
                        value =
                                "how much longer than phases.warmup the clients may take to become"
                                        + " ready",
                        byDefault = "60s")
                Duration readyWithin,
        @Setting(
                        "how much longer than phases.verify a check is repeated while it fails, or"
                            + " the final read while acknowledged writes are missing; default: 2m,"
                            + " but 0s for the read unless the service is seen to store writes"
                            + " after it has acknowledged them")
                Optional<Duration> settleWithin,
        @Setting(
                        "after how long a job queue hands out a job again whose worker has not"
                                + " finished it; a run with faults waits for that; default: none")
                Optional<Duration> lease,
        @Setting(
                        "the programs that are clients, such as a Compose service with tests; each"
                                + " must pass before the faults, is repeated during them, and must"
                                + " pass again; default: none")
                Optional<List<NodeId>> fromPrograms,
        @RemainingKeys
                @Setting(
                        "a client; the key is its hostname. With a program's settings, such as"
                                + " command, it is a program that fromPrograms names")
                Map<String, DeclaredClient> byName)
        implements ClientSection {

    /// The warm-up is extended in these steps.
    public static final Duration WARMUP_STEP = Duration.ofSeconds(1);

    /// The default of `settleWithin` for a service that defers writes. Job queues commonly
    /// redeliver the job of a dead worker after 30 to 90 seconds.
    private static final Duration DEFAULT_SETTLE_WITHIN = Duration.ofMinutes(2);

    /// Enough for a run of a check that is under way at the deadline, the pause, and the last run.
    private static final Duration LAST_CHECK_TIME = Duration.ofMinutes(3);

    private static final int MAX_NAME_LENGTH = 40;

    public Clients {
        byName = Collections.unmodifiableMap(new LinkedHashMap<>(byName));
        Require.positive("readyWithin", readyWithin);
        settleWithin.ifPresent(it -> Require.notNegative("settleWithin", it));
        fromPrograms = fromPrograms.map(it -> it.stream().distinct().toList());
        if (byName.isEmpty() && fromPrograms.orElse(List.of()).isEmpty()) {
            throw new IllegalArgumentException(
                    "clients must contain at least one client, as in orders: { http: …, write: …,"
                            + " list: … }");
        }
        if (withOperations(byName).values().stream()
                .skip(IdFormat.MAX_CLIENTS)
                .anyMatch(it -> it.id() == IdFormat.DIGITS)) {
            throw new IllegalArgumentException(
                    "only the first %s clients can have 'id: digits'"
                            .formatted(IdFormat.MAX_CLIENTS));
        }
        rejectSharedServiceIdLists(byName);
        requireDistinctCheckNames(byName);
        for (var name : byName.keySet()) {
            if (!name.matches("[a-z]([a-z0-9-]*[a-z0-9])?") || name.length() > MAX_NAME_LENGTH) {
                throw new IllegalArgumentException(
                        "a client's name is its hostname and must consist of up to %s lower-case letters, digits and dashes; got '%s'"
                                .formatted(MAX_NAME_LENGTH, name));
            }
        }
    }

    private static void requireDistinctCheckNames(Map<String, DeclaredClient> clients) {
        var names = new HashSet<String>();
        for (var client : clients.values()) {
            for (var name : client.checksByName().keySet()) {
                if (!name.matches("[a-z]([a-z0-9-]*[a-z0-9])?") || !names.add(name)) {
                    throw new IllegalArgumentException(
                            "the name of a check must be unique, and consist of lower-case letters, digits and dashes; got '%s'"
                                    .formatted(name));
                }
            }
        }
    }

    /// Rejects clients that share a list with service-assigned ids: the items of one client would
    /// look like duplicates to the other.
    private static void rejectSharedServiceIdLists(Map<String, DeclaredClient> clients) {
        clients.forEach((name, client) ->
                clients.forEach((otherName, other) -> {
                    if (!name.equals(otherName)
                            && client.write().filter(RequestTemplate::savesAssignedId).isPresent()
                            && client.sharesListWith(other)) {
                        throw new IllegalArgumentException(
                                "%s saves the ids that the service assigns, so it cannot tell its items from those of %s; use one client with a higher concurrency"
                                        .formatted(name, otherName));
                    }
                }));
    }

    private static Map<String, DeclaredClient> withOperations(Map<String, DeclaredClient> all) {
        var found = new LinkedHashMap<>(all);
        found.values().removeIf(it -> it.requestsByOperation().isEmpty());
        return found;
    }

    @Override
    public Map<String, DeclaredClient> clients() {
        return withOperations(byName);
    }

    @Override
    public Set<String> names() {
        return clients().keySet();
    }

    static String queryHostOf(String client) {
        return client + "-queries";
    }

    /// The queries of one client share a host.
    public static NodeId hostOf(String client, StateCheck check) {
        return check.program().orElseGet(() -> new NodeId(queryHostOf(client)));
    }

    @Override
    public List<NodeId> checkHosts() {
        return byName.entrySet().stream()
                .flatMap(it ->
                        it.getValue().checksByName().values().stream()
                                .map(check -> hostOf(it.getKey(), check)))
                .distinct()
                .toList();
    }

    @Override
    public Duration maxCheckTime() {
        return checkHosts().isEmpty() ? Duration.ZERO : maxSettleTime(true).plus(LAST_CHECK_TIME);
    }

    @Override
    public List<String> programHosts() {
        return fromPrograms.orElse(List.of()).stream().map(NodeId::name).toList();
    }

    @Override
    public Set<String> hosts() {
        var hosts = new LinkedHashSet<>(names());
        hosts.addAll(programHosts());
        return hosts;
    }

    @Override
    public Map<String, Duration> attemptTimeouts() {
        return names().stream()
                .collect(Collectors.toMap(it -> it, it -> byName.get(it).maxTimeout()));
    }

    @Override
    public Duration maxSettleTime(boolean isDeferred) {
        return settleWithin.orElse(isDeferred ? DEFAULT_SETTLE_WITHIN : Duration.ZERO);
    }

    @Override
    public Duration longestWarmup(Duration least) {
        return least.plus(roundUpToStep(readyWithin));
    }

    @Override
    public Optional<Duration> actualWarmup(Duration least, Trace trace) {
        return allReadyTime(trace)
                .map(time ->
                        least.plus(roundUpToStep(Duration.ofNanos(time.nanos()).minus(least))));
    }

    private static Duration roundUpToStep(Duration time) {
        return time.isPositive()
                ? WARMUP_STEP.multipliedBy(time.minusNanos(1).dividedBy(WARMUP_STEP) + 1)
                : Duration.ZERO;
    }

    private Optional<SimTime> allReadyTime(Trace trace) {
        var times = new HashMap<String, SimTime>(); // only its maximum is used
        for (var report : trace.only(ClientReported.class)) {
            if (((ClientReported) report.what()).status() == Status.READY) {
                times.putIfAbsent(report.actor(), report.time());
            }
        }
        for (var entry : trace.only(ClientReadiness.class)) {
            if (((ClientReadiness) entry.what()).isReady()) {
                times.put(entry.actor(), entry.time());
            }
        }
        return times.keySet().containsAll(hosts())
                ? Optional.of(
                        times.values().stream().max(Comparator.naturalOrder()).orElse(SimTime.ZERO))
                : Optional.empty();
    }

    public static Optional<Clients> in(Scenario scenario) {
        return scenario.clients().map(Clients.class::cast);
    }
}
