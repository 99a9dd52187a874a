package io.faultline.scenario;

import io.faultline.model.Bytes;
import io.faultline.model.Changed;
import io.faultline.model.Protocol;
import io.faultline.model.Setting;
import io.faultline.model.cluster.Topology;
import io.faultline.model.fault.Budget;
import io.faultline.model.fault.Roles;
import io.faultline.model.observation.SocketObserved.BytesReceived;
import io.faultline.model.workload.Workload;
import io.faultline.scenario.format.Literal;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A scenario file as data: a system, what goes wrong with it, and what is expected of it then.
///
/// The order of the components is the order in which a scenario is written.
public record Scenario(
        @Setting("the version of this format: faultline/v2 for new files") String apiVersion,
        @Setting("what the scenario is called: letters, digits, dots, dashes and underscores")
                String name,
        @Setting("the failure that it shows, in one line; nothing if left out")
                Optional<String> about,
        @Setting(value = "the source of all random numbers", byDefault = "1") long seed,
        @Setting("values that $name refers to elsewhere") Map<String, Literal> params,
        @Setting(
                        "programs that run as they are, and are the system, each on a node that is"
                                + " called like it; none if left out")
                Optional<Programs> programs,
        @Setting(
                        "roles that faults can ask programs for, by name, and by what they are"
                                + " known; none if left out")
                Optional<Roles> roles,
        @Setting("what the simulated system consists of") Topology topology,
        @Setting(value = "what it does about failures", byDefault = "{}") Protocol protocol,
        @Setting("what clients ask of it; if left out, nothing") Optional<Workload> workload,
        @Setting("how long the run lasts") Phases phases,
        @Setting("the faults, and when they happen") List<PlannedFault> faults,
        @Setting("the maximum that faults may make unavailable at once; no maximum if left out")
                Optional<Budget> budget,
        @Setting("further faults that the seed draws; if left out, none") Optional<Swarm> swarm,
        @Setting("what operators and tests do, and when") List<PlannedAction> script,
        @Setting(value = "what shall hold", byDefault = "{}") Expectations expect,
        @Setting("conditions on metrics, such as p99<2600ms")
                Map<String, List<Condition>> thresholds,
        @Setting(value = "when to give a run up", byDefault = "{}") Limits limits,
        @Setting(value = "what is recorded", byDefault = "{}") Observe observe) {

    /// The newest version of the format.
    public static final String API_VERSION = "faultline/v2";

    public Scenario {
        if (name.isEmpty()
                || !name.chars().allMatch(Scenario::mayBeInName)
                || name.startsWith(".")) {
            throw new IllegalArgumentException(
                    "name may have letters, digits, '-', '_' and '.', since files are called after it, but was '%s'"
                            .formatted(name));
        }
        params = Collections.unmodifiableMap(new LinkedHashMap<>(params));
        faults = List.copyOf(faults);
        script = List.copyOf(script);
        thresholds = Collections.unmodifiableMap(new LinkedHashMap<>(thresholds));
    }

    /// Begins to write a scenario of `faultline/v2` in Java.
    public static Sketch v2(String name) {
        return Sketch.named(name, API_VERSION);
    }

    /// Begins to write a scenario of `faultline/v1` in Java, in which what is not said is as in
    /// Luciferase. New scenarios begin with [#v2].
    public static Sketch named(String name) {
        return Sketch.named(name, FormerDefaults.V1.name());
    }

    /// The same scenario with another seed.
    public Scenario withSeed(long other) {
        return Changed.in(this, "seed", other);
    }

    /// The same scenario without the names of its parameters. Their values stay where they are
    /// used, so it does the same.
    public Scenario withoutParams() {
        return Changed.in(this, "params", Map.of());
    }

    /// What runs: the same scenario with the faults that its seed draws, if it has them drawn.
    public Scenario drawn() {
        return swarm.map(s -> Changed.in(this, "faults", s.plan(this), "swarm", Optional.empty()))
                .orElse(this);
    }

    /// The sizes of data that its faults wait for, or that it expects to be received.
    public List<Bytes> sizes() {
        return Stream.of(
                        faults.stream()
                                .map(PlannedFault::schedule)
                                .flatMap(it ->
                                        it instanceof After after
                                                ? Stream.of(after.pattern())
                                                : Stream.empty()),
                        expect.observed().stream().map(ExpectedObservation::pattern),
                        expect.order().stream().flatMap(order -> order.steps().stream()))
                .flatMap(patterns -> patterns)
                .filter(pattern -> pattern.kind() == BytesReceived.class)
                .map(pattern -> (Bytes) pattern.values().get("size"))
                .toList();
    }

    private static boolean mayBeInName(int c) {
        return c >= 'a' && c <= 'z'
                || c >= 'A' && c <= 'Z'
                || c >= '0' && c <= '9'
                || c == '-'
                || c == '_'
                || c == '.';
    }
}
