package io.faultline.scenario.client;

import io.faultline.driver.IdFormat;
import io.faultline.jdk.GuestReport.ClientStatus;
import io.faultline.jdk.GuestReport.Status;
import io.faultline.kernel.Annotation;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.RemainingKeys;
import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The `clients` section of a scenario: test clients that are declared in YAML instead of written
/// in Java. The warm-up phase is extended until every client reports that it is ready.
public record Clients(
        @Setting(
                        value =
                                "how much longer than phases.warmup the clients may take to become"
                                        + " ready",
                        byDefault = "60s")
                Duration readyWithin,
        @Setting(
                        "how much longer than phases.verify the final read is repeated while"
                            + " acknowledged writes are missing; default: 2m if the service is seen"
                            + " to store writes after it has acknowledged them, and otherwise 0s")
                Optional<Duration> settleWithin,
        @RemainingKeys @Setting("a client; the key is its hostname")
                Map<String, DeclaredClient> clients) {

    /// The warm-up is extended in these steps.
    public static final Duration WARMUP_STEP = Duration.ofSeconds(1);

    /// The default of `settleWithin` for a service that defers writes. Job queues commonly
    /// redeliver the job of a dead worker after 30 to 90 seconds.
    private static final Duration DEFAULT_SETTLE_WITHIN = Duration.ofMinutes(2);

    private static final int MAX_NAME_LENGTH = 40;

    public Clients {
        clients = Collections.unmodifiableMap(new LinkedHashMap<>(clients));
        Require.positive("readyWithin", readyWithin);
        settleWithin.ifPresent(it -> Require.notNegative("settleWithin", it));
        if (clients.isEmpty()) {
            throw new IllegalArgumentException(
                    "clients must contain at least one client, as in orders: { http: …, write: …,"
                            + " list: … }");
        }
        if (clients.values().stream()
                .skip(IdFormat.MAX_CLIENTS)
                .anyMatch(it -> it.id() == IdFormat.DIGITS)) {
            throw new IllegalArgumentException(
                    "only the first %s clients can have 'id: digits'"
                            .formatted(IdFormat.MAX_CLIENTS));
        }
        rejectSharedServiceIdLists(clients);
        for (var name : clients.keySet()) {
            if (!name.matches("[a-z]([a-z0-9-]*[a-z0-9])?") || name.length() > MAX_NAME_LENGTH) {
                throw new IllegalArgumentException(
                        "a client's name is its hostname and must consist of up to %s lower-case letters, digits and dashes; got '%s'"
                                .formatted(MAX_NAME_LENGTH, name));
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

    public Set<String> names() {
        return clients.keySet();
    }

    /// How long an attempt of each client may take.
    public Map<String, Duration> attemptTimeouts() {
        return names().stream()
                .collect(Collectors.toMap(it -> it, it -> clients.get(it).maxTimeout()));
    }

    /// The most by which a run is extended for missing writes.
    ///
    /// @param isDeferred whether the service stores writes after it has acknowledged them
    public Duration maxSettleTime(boolean isDeferred) {
        return settleWithin.orElse(isDeferred ? DEFAULT_SETTLE_WITHIN : Duration.ZERO);
    }

    /// The warm-up of a run in which some client never becomes ready.
    public Duration longestWarmup(Duration least) {
        return least.plus(roundUpToStep(readyWithin));
    }

    /// The warm-up of a run; empty if some client has not become ready in its trace.
    ///
    /// @param least the warm-up that the scenario specifies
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
        var waiting = new HashSet<>(names());
        for (var report : Annotation.in(trace, ClientStatus.class)) {
            if (report.value().status() == Status.READY
                    && waiting.remove(report.entry().actor())
                    && waiting.isEmpty()) {
                return Optional.of(report.entry().time());
            }
        }
        return Optional.empty();
    }
}
