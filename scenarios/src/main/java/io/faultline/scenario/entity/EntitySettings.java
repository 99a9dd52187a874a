package io.faultline.scenario.entity;

import io.faultline.model.RemainingKeys;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.shard.NodeGroups;
import io.faultline.scenario.format.Argument;
import io.faultline.scenario.format.Key;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One entry under a scenario's `entities`.
public record EntitySettings(
        @Key("class")
                @Setting(
                        "a subclass of NodeEntity: its full name, its source file as in Raft.java,"
                                + " or a nested class as in Raft.java#Client; or faultline.Users,"
                                + " faultline.Service or faultline.LoadBalancer")
                String type,
        @Setting(
                        "the number of entities, whose names end in 1, 2 and so on; default: one,"
                                + " without a number")
                Optional<Integer> replicas,
        @Setting(value = "how long the entity's RPCs wait for a response", byDefault = "1s")
                Duration callTimeout,
        @Setting(value = "how long a sync of its disk takes", byDefault = "1ms") Duration syncTime,
        @Setting(
                        value = "how long after an exit or an uncaught exception it starts again",
                        byDefault = "1s")
                Duration restartAfter,
        @Setting(
                        "makes this entry a version of another, to which a restart can switch;"
                                + " default: it has separate entities")
                Optional<String> versionOf,
        @RemainingKeys @Setting("the value of the constructor's parameter with this name")
                Map<String, Argument> parameters) {
    static final int MAX_REPLICAS = 100_000;

    public EntitySettings {
        if (replicas.filter(count -> count < 1 || count > MAX_REPLICAS).isPresent()) {
            throw new IllegalArgumentException(
                    "replicas must be between 1 and %s; got %s"
                            .formatted(MAX_REPLICAS, replicas.get()));
        }
        Require.that(
                versionOf.isEmpty() || replicas.isEmpty(),
                "replicas must not be set for a version, which has those of its entry");
        Require.positive("callTimeout", callTimeout);
        Require.positive("restartAfter", restartAfter);
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    }

    /// The names of the entities of the entry with this key.
    public List<String> hosts(String name) {
        if (versionOf.isPresent()) {
            return List.of();
        }
        return replicas.map(count -> NodeGroups.numbered(name, count)).orElse(List.of(name));
    }
}
