package io.faultline.scenario.remedy;

import io.faultline.kernel.random.Distribution;
import io.faultline.model.Kind;
import io.faultline.model.Probability;
import io.faultline.model.Rate;
import io.faultline.model.Shorthand;
import io.faultline.model.Unlimited;
import io.faultline.model.cluster.Flush;
import io.faultline.model.detector.Connections;
import io.faultline.model.detector.FailureDetector;
import io.faultline.model.detector.HeartbeatTimeout;
import io.faultline.model.entity.EntityClass.Capability;
import io.faultline.model.entity.EntityGroup;
import io.faultline.model.fault.Restart;
import io.faultline.model.service.ChainSettings;
import io.faultline.model.service.Users;
import io.faultline.model.workload.BreakerSettings;
import io.faultline.report.mechanism.Mechanism;
import io.faultline.scenario.definition.ProgramSection;
import io.faultline.scenario.definition.ScenarioException;
import io.faultline.scenario.entity.EntityLoader;
import io.faultline.scenario.format.Component;
import io.faultline.scenario.format.Scalars;
import io.faultline.scenario.format.SettingLocations;
import io.faultline.scenario.format.Unbinder;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.YamlWriter;
import io.faultline.scenario.parse.ParsedScenario;
import io.faultline.scenario.preset.Presets;
import io.faultline.scenario.preset.SystemSettings;
import io.faultline.scenario.remedy.Adjustable.Nature;
import io.faultline.scenario.sweep.Axis;
import io.faultline.scenario.sweep.ScalableValue;
import io.faultline.scenario.sweep.SystemAxes;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists what a remedy may change in a scenario: the settings of its system, and its parameters.
/// The faults, the checks, the load and the network are givens.
final class AdjustableSettings {

    private static final List<String> SYSTEM_SECTIONS =
            List.of("protocol.", "topology.", "workload.", "entities.", "programs.");

    /// The settings of a system that describe its load, its data, its environment or a check.
    private static final List<String> GIVENS =
            List.of(
                    "topology.entities",
                    "topology.startJitter",
                    "topology.inStep",
                    "topology.tornWrites",
                    "topology.network.latency",
                    "topology.network.jitter",
                    "topology.network.loss",
                    "topology.network.ordered",
                    "topology.network.bandwidth",
                    "topology.diskBandwidth",
                    "workload.rate",
                    "workload.writes",
                    "workload.arrivals",
                    "workload.schedule",
                    "workload.discipline",
                    "workload.clients.users",
                    "protocol.monitor.limits",
                    "protocol.replication.keys",
                    "protocol.replication.reads",
                    "protocol.replication.writes",
                    "protocol.leadership.entries",
                    "protocol.migration.every",
                    "protocol.recovery.phaseFailure",
                    "protocol.recovery.transfer.entitySize",
                    "protocol.recovery.strategy.sync.failure",
                    "protocol.recovery.strategy.transfer.failure",
                    "protocol.recovery.strategy.checkpoints.state",
                    "protocol.recovery.strategy.checkpoints.changes",
                    "protocol.recovery.strategy.checkpoints.failures");

    /// The keys with which entities state their load.
    private static final Set<String> LOAD_KEYS = Set.of("rate", "peak", "peakAt", "peakFor");

    /// The keys of bundled entities that say what they do, and not how they protect themselves.
    private static final Set<String> DESIGN_KEYS =
            Set.of("population", "thinkTime", "hitRate", "entries", "fanOut", "weight", "optional");

    /// Another kind of these is another system.
    private static final Set<String> DESIGNS =
            Set.of("protocol.recovery.strategy", "protocol.leadership");

    /// The optional keys of a model that protect it. The others add work or detail to it.
    private static final Set<String> SAFEGUARDS =
            Set.of(
                    "detector",
                    "balancer",
                    "members",
                    "declaredFailed",
                    "noQuorum",
                    "leaseOver",
                    "ownPause",
                    "lifeguard",
                    "votes",
                    "loyalty",
                    "resign",
                    "valid",
                    "lockTimeout",
                    "spread",
                    "apart",
                    "brakes",
                    "alive",
                    "perNode",
                    "rate",
                    "notWhole",
                    "queue",
                    "shedAfter",
                    "backoff",
                    "budget",
                    "breaker",
                    "bulkhead",
                    "hedge");

    private static final Set<String> CAPACITY_KEYS =
            Set.of(
                    "partitions",
                    "nodes",
                    "zones",
                    "racks",
                    "replicas",
                    "workers",
                    "count",
                    "cores",
                    "factor");

    private static final Set<String> SPEED_KEYS =
            Set.of("ingest", "bandwidth", "disk", "duration", "syncTime", "apply", "entity");

    /// Other distributions say how long something takes.
    private static final Set<String> RANDOM_TIMEOUT_KEYS = Set.of("timeout", "retry", "ask");

    /// The values for a setting that is off, zero or unlimited, by its type.
    private static final Map<Class<?>, List<String>> FIRST_VALUES =
            Map.of(
                    Duration.class, List.of("1s", "10s"),
                    Integer.class, List.of("100", "10", "2"),
                    int.class, List.of("100", "10", "2"),
                    Probability.class, List.of("10%", "50%"),
                    Rate.class, List.of("1/s", "1/m"));

    private static final List<String> FIRST_COUNTS = List.of("1", "3");

    private final ParsedScenario parsed;
    private final Optional<SystemSettings> preset;
    private final Map<String, Adjustable> byPath = new LinkedHashMap<>();

    /// By the paths of settings.
    private final Map<String, Meaning> meanings = new HashMap<>(); // never iterated

    private AdjustableSettings(ParsedScenario parsed) {
        this.parsed = parsed;
        this.preset = parsed.presetSettings();
    }

    static List<Adjustable> of(ParsedScenario parsed, Optional<Mechanism.Lead> lead) {
        var settings = new AdjustableSettings(parsed);
        var scenario = parsed.scenario();
        if (lead.orElse(null) instanceof Mechanism.Blocker(var method)) {
            settings.addBulk(method);
        }
        settings.preset.ifPresent(settings::addPreset);
        if (scenario.entities().isPresent()) {
            scenario.entities().get().groups().forEach(settings::addEntity);
            scenario.topology()
                    .machines()
                    .ifPresent(it ->
                            it.machines()
                                    .forEach((name, machine) ->
                                            settings.addRecord(
                                                    "topology.machines." + name, machine)));
        } else if (!(scenario.system() instanceof ProgramSection)) {
            settings.addRecord("protocol", scenario.protocol());
            scenario.workload().ifPresent(it -> settings.addRecord("workload", it));
            settings.addRecord("topology", scenario.topology());
        }
        scenario.params().forEach((name, value) -> settings.addParameter(name, value.text()));
        var adjustable =
                new ArrayList<>(
                        settings.byPath.values().stream().filter(settings::leavesGivens).toList());
        if (scenario.swarm().isEmpty()) {
            adjustable.addAll(settings.rollingRestarts());
        }
        return adjustable;
    }

    /// What a rolling restart waits for is the operator's choice. It still restarts every node.
    private List<Adjustable> rollingRestarts() {
        var found = new ArrayList<Adjustable>();
        var faults = parsed.scenario().faults();
        for (int i = 0; i < faults.size(); i++) {
            if (faults.get(i).fault() instanceof Restart restart
                    && restart.rolling()
                    && restart.await() == Restart.Await.UP) {
                var path = "faults[%s].restart.await".formatted(i);
                var await =
                        Component.of(Restart.class).stream()
                                .filter(it -> it.type() == Restart.Await.class)
                                .findFirst()
                                .orElseThrow();
                found.add(
                        new Adjustable(
                                parsed.parameterNameAt(path).orElse(path),
                                path,
                                Optional.of(Kind.name(restart.await())),
                                Nature.CONFIGURATION,
                                true,
                                Optional.empty(),
                                List.of(Kind.name(Restart.Await.READY)),
                                Meaning.of(await)));
            }
        }
        return found;
    }

    private void addPreset(SystemSettings settings) {
        var axes = new SystemAxes(parsed);
        var numeric = settings.sourceSettings("protocol");
        for (var name : Presets.parameters(settings.preset()).sequencedKeySet()) {
            var path = axes.systemSettingPath(name);
            var text = settings.formatInSystemUnit(name, settings.value(name));
            if (numeric.contains(name)) {
                var value = settings.formatValue(name, settings.value(name));
                put(path, value, Nature.CONFIGURATION, true, List.of(), Meaning.NONE);
            } else if (isTruthValue(text)) {
                put(path, text, Nature.CONFIGURATION, true, List.of(negate(text)), Meaning.NONE);
            }
        }
    }

    private void addEntity(EntityGroup group) {
        var prefix = "entities." + group.name();
        var written = parsed.scenario().entities().orElseThrow().entities().get(group.name());
        var isClient = group.type().uses(Capability.HISTORY);
        if (written.replicas().isPresent() && !isClient) {
            add(prefix + ".replicas", Integer.class, written.replicas().get());
        }
        if (!group.arguments().isEmpty()
                && group.arguments().getFirst() instanceof ChainSettings it) {
            addChain(prefix, it);
            return;
        }
        var names = EntityLoader.parameterNames(group.type());
        var types = group.type().constructor().getGenericParameterTypes();
        for (int i = 0; i < names.size(); i++) {
            add(prefix + "." + names.get(i), types[i], group.arguments().get(i));
        }
        add(prefix + ".callTimeout", Duration.class, written.callTimeout());
        add(prefix + ".restartAfter", Duration.class, written.restartAfter());
    }

    private void addBulk(String method) {
        var path = "topology.network.bulk";
        var methods = parsed.scenario().topology().network().bulk().orElse(List.of());
        var value =
                Stream.concat(methods.stream(), Stream.of(method))
                        .collect(Collectors.joining(", ", "[", "]"));
        byPath.put(
                path,
                new Adjustable(
                        path,
                        path,
                        Optional.of(methods).filter(it -> !it.isEmpty()).map(Object::toString),
                        Nature.CONFIGURATION,
                        true,
                        Optional.empty(),
                        List.of(value),
                        new Meaning("these messages get a separate connection", Void.class)));
    }

    /// Neither a probe nor users who wait for each other are a safeguard.
    private void addChain(String prefix, ChainSettings settings) {
        addRecord(prefix, (Record) settings);
        for (var edge : settings.dependencies().calls()) {
            var path = prefix + ".calls." + edge.callee();
            if (isWritten(path)) {
                addRecord(path, edge.policy());
            }
        }
        var unhelpful = settings instanceof Users.Settings ? "pool" : "livenessPeriod";
        byPath.values()
                .removeIf(it ->
                        it.place().startsWith(prefix + ".")
                                && (DESIGN_KEYS.contains(keyOf(it.place()))
                                        || unhelpful.equals(keyOf(it.place()))
                                                && it.current().isEmpty()));
    }

    /// One that is no whole setting, but part of an expression or of a program's arguments.
    private void addParameter(String name, String text) {
        var alternatives = isTruthValue(text) ? List.of(negate(text)) : List.<String>of();
        put(name, text, Nature.CONFIGURATION, true, alternatives, Meaning.NONE);
    }

    private void addRecord(String path, Record record) {
        for (var component : Component.of(record.getClass())) {
            var below = path + "." + component.name();
            meanings.put(below, Meaning.of(component));
            add(below, component.type(), component.of(record));
        }
        if (record instanceof Flush flush && flush.every().isPresent()) {
            writtenMapping(path).ifPresent(it -> addSynchronousFlush(path, it));
        } else if (record instanceof HeartbeatTimeout && path.equals("protocol.detector")) {
            writtenMapping(path).ifPresent(it -> addConnectionDetector(path, it));
        }
    }

    private Optional<Yaml.Mapping> writtenMapping(String path) {
        return SettingLocations.of(parsed.tree()).nodeAt(path).flatMap(Yaml::mappingAt);
    }

    /// This safeguard is the absence of a key, so the whole mapping is replaced.
    private void addSynchronousFlush(String path, Yaml.Mapping flush) {
        var synchronous = YamlWriter.flow(flush.with("every", null));
        var meaning = new Meaning("without every, responses wait for the flush", Void.class);
        put(
                path,
                YamlWriter.flow(flush),
                Nature.CONFIGURATION,
                true,
                List.of(synchronous),
                meaning);
    }

    /// Closed connections reveal a crash at once; the written timeouts remain for silence.
    private void addConnectionDetector(String path, Yaml.Mapping timeouts) {
        var detector =
                mapping(
                        List.of(
                                "kind: " + Kind.name(Connections.class),
                                "silence: " + YamlWriter.flow(timeouts)));
        put(
                path,
                Kind.name(HeartbeatTimeout.class),
                Nature.CONFIGURATION,
                false,
                List.of(detector),
                meanings.get(path));
    }

    private boolean isWritten(String path) {
        return parsed.places().of(path).filter(it -> it.preset().isEmpty()).isPresent();
    }

    private void add(String path, Type declared, Object value) {
        if (isGiven(path) || preset.filter(it -> it.derivesModelSetting(path)).isPresent()) {
            return;
        }
        var type = Component.raw(declared);
        switch (value) {
            case Optional<?> optional when optional.isPresent() ->
                    add(path, Component.argument(declared), optional.get());
            case Optional<?> _ -> addAbsent(path, Component.raw(Component.argument(declared)));
            case List<?> _, Map<?, ?> _, String _ -> {}
            case Boolean truth -> addScalar(path, type, truth.toString(), valuesOf(type));
            case Enum<?> constant -> addScalar(path, type, Kind.name(constant), valuesOf(type));
            case Integer count when count == Integer.MAX_VALUE ->
                    addScalar(path, type, Unlimited.KEYWORD, valuesOf(type));
            case Record kind when type.isSealed() && isWord(kind) ->
                    addScalar(path, type, Kind.name(kind), otherKinds(path, type));
            case Record record when !Scalars.isScalar(type) -> addRecord(path, record);
            default -> {
                if (Unbinder.any(value) instanceof Yaml.Scalar scalar) {
                    addScalar(path, type, scalar.text(), valuesOf(type));
                }
            }
        }
    }

    private static boolean isWord(Record kind) {
        return Component.of(kind.getClass()).isEmpty();
    }

    private void addAbsent(String path, Class<?> type) {
        if (!path.startsWith("entities.") && !SAFEGUARDS.contains(keyOf(path))) {
            return;
        }
        var values = valuesOf(type);
        if (type == BreakerSettings.class && path.startsWith("entities.")) {
            values = List.of("{reset: 5s}", "{}");
        } else if (values.isEmpty() && type.isRecord() && !Scalars.isScalar(type)) {
            values = leastMappings(type, List.of());
        } else if (type == FailureDetector.class) {
            values = List.of(Kind.name(HeartbeatTimeout.class));
        }
        if (!values.isEmpty()) {
            byPath.put(
                    path,
                    new Adjustable(
                            path,
                            path,
                            Optional.empty(),
                            Nature.CONFIGURATION,
                            false,
                            Optional.empty(),
                            values,
                            meanings.getOrDefault(path, Meaning.NONE)));
        }
    }

    private void addScalar(String path, Class<?> type, String text, List<String> alternatives) {
        boolean isWritten = isWritten(path);
        var meaning = meanings.getOrDefault(path, Meaning.NONE);
        var size = ScalableValue.of(text);
        var nature = natureOf(path, type);
        if (size.isEmpty()) {
            // A count that is zero, such as retries, is raised a little; a missing limit starts
            // high.
            put(
                    path,
                    text,
                    nature,
                    isWritten,
                    text.equals("0") ? FIRST_COUNTS : alternatives,
                    meaning);

        } else if (nature == Nature.CONFIGURATION
                && type == Distribution.class
                && !text.contains("..")) {
            // Equal timeouts expire together, however long they are.
            put(path, text, nature, isWritten, List.of(text + ".." + size.get().times(2)), meaning);
        } else {
            put(path, text, nature, isWritten, List.of(), meaning);
        }
    }

    private void put(
            String path,
            String text,
            Nature nature,
            boolean isWritten,
            List<String> alternatives,
            Meaning meaning) {
        var size = ScalableValue.of(text);
        var others = alternatives.stream().filter(it -> !it.equals(text)).toList();
        if (size.isPresent() || !others.isEmpty()) {
            var name = parsed.parameterNameAt(path).orElse(path);
            byPath.putIfAbsent(
                    name,
                    new Adjustable(
                            name,
                            path,
                            Optional.of(text),
                            nature,
                            isWritten,
                            size,
                            others,
                            meaning));
        }
    }

    private static Nature natureOf(String path, Class<?> type) {
        var key = keyOf(path);
        if (CAPACITY_KEYS.contains(key) && type != double.class) {
            return Nature.CAPACITY;
        }
        boolean isTimeTaken = type == Distribution.class && !RANDOM_TIMEOUT_KEYS.contains(key);
        return isTimeTaken || SPEED_KEYS.contains(key) ? Nature.SPEED : Nature.CONFIGURATION;
    }

    private static List<String> valuesOf(Class<?> type) {
        if (type == boolean.class || type == Boolean.class) {
            return List.of("true", "false");
        }
        if (type.isEnum()) {
            return Arrays.stream(type.getEnumConstants())
                    .map(it -> Kind.name((Enum<?>) it))
                    .toList();
        }
        if (type.isAnnotationPresent(Shorthand.class) && requiredKeys(type).size() == 1) {
            return valuesOf(Component.raw(requiredKeys(type).getFirst().type()));
        }
        return FIRST_VALUES.getOrDefault(type, List.of());
    }

    private static List<String> otherKinds(String path, Class<?> family) {
        var values = new ArrayList<String>();
        for (var kind :
                DESIGNS.contains(path) ? new Class<?>[0] : family.getPermittedSubclasses()) {
            if (!kind.isRecord()) {
                continue;
            }
            var name = Kind.name(kind);
            values.addAll(
                    requiredKeys(kind).isEmpty()
                            ? List.of(name)
                            : leastMappings(kind, List.of("kind: " + name)));
        }
        return values;
    }

    /// The ways to write a record that requires at most one key. One that requires none is also
    /// tried with each of its safeguards.
    private static List<String> leastMappings(Class<?> type, List<String> entries) {
        var required = requiredKeys(type);
        if (required.size() > 1) {
            return List.of();
        }
        var mappings = new ArrayList<String>();
        if (required.isEmpty()) {
            mappings.add(mapping(entries));
        }
        var switches =
                Component.of(type).stream().filter(it -> SAFEGUARDS.contains(it.name())).toList();
        for (var key : required.isEmpty() ? switches : required) {
            var declared = isOptional(key.type()) ? Component.argument(key.type()) : key.type();
            for (var value : valuesOf(Component.raw(declared))) {
                var more = new ArrayList<>(entries);
                more.add(key.name() + ": " + value);
                mappings.add(mapping(more));
            }
        }
        return mappings;
    }

    private static String mapping(List<String> entries) {
        return "{" + String.join(", ", entries) + "}";
    }

    private static boolean isOptional(Type type) {
        return Component.raw(type) == Optional.class;
    }

    private static List<Component> requiredKeys(Class<?> type) {
        return Component.of(type).stream()
                .filter(it -> it.byDefault().isEmpty() && !it.mayBeAbsent())
                .toList();
    }

    /// A parameter may also be used in a fault or a check.
    private boolean leavesGivens(Adjustable setting) {
        if (!parsed.scenario().params().containsKey(setting.path())) {
            return true;
        }
        var values = new ArrayList<>(setting.alternatives());
        setting.size().ifPresent(it -> values.addAll(List.of(it.times(2), it.times(0.5))));
        var before = Axis.settingsByPath(parsed.scenario().withoutParams());
        for (var value : values) {
            try {
                var changed = parsed.withOverrides(Map.of(setting.path(), value)).scenario();
                return Axis.settingsByPath(changed.withoutParams()).entrySet().stream()
                        .filter(it -> !it.getValue().equals(before.get(it.getKey())))
                        .noneMatch(it -> isGiven(it.getKey()));
            } catch (ScenarioException _) {
                continue; // Another value may be valid.
            }
        }
        return false;
    }

    private static boolean isGiven(String path) {
        return SYSTEM_SECTIONS.stream().noneMatch(path::startsWith)
                || GIVENS.stream().anyMatch(it -> isAtOrBelow(path, it))
                || path.startsWith("entities.") && LOAD_KEYS.contains(keyOf(path));
    }

    private static boolean isAtOrBelow(String path, String parent) {
        return path.equals(parent)
                || path.startsWith(parent + ".")
                || path.startsWith(parent + "[");
    }

    private static String keyOf(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    private static boolean isTruthValue(String text) {
        return text.equals("true") || text.equals("false");
    }

    private static String negate(String truthValue) {
        return Boolean.toString(!Boolean.parseBoolean(truthValue));
    }
}
