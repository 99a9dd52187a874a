package io.faultline.report.metric;

import io.faultline.model.Kind;
import io.faultline.model.observation.EntityObserved.DurationMeasured;
import io.faultline.model.observation.EntityObserved.MessageReceived;
import io.faultline.model.observation.EntityObserved.ResponseReceived;
import io.faultline.model.observation.EntityObserved.RpcTimedOut;
import io.faultline.report.belief.PhasePeriod;
import io.faultline.report.metric.Metric.Family;
import io.faultline.report.timeline.EntityRole;
import io.faultline.report.timeline.Interval;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/// The latencies that exist only for entities. Each is measured separately for every value of its
/// tag.
public enum EntityMetrics implements Metric {
    METHOD_LATENCY(
            Tag.METHOD,
            "time from the call of an entity's method until its handler begins, or for an RPC until"
                    + " its response or timeout"),
    ROLE_VACANCY(
            Tag.ROLE,
            "time for which no running entity has a role, such as the time without a leader,"
                + " including that before the first election. An entity that is paused or cut off"
                + " keeps its role"),
    PHASE_LATENCY(
            Tag.NAME,
            "time for which an entity believes that a peer is in a phase of its recovery; excludes"
                    + " a phase that has not ended"),

    CUSTOM_LATENCY(Tag.NAME, "the durations that entities pass to `measure`");

    /// The metrics of a model that entities also have, if they state beliefs.
    public static final List<Metric> OF_BELIEFS =
            List.of(
                    Metrics.SUSPICION_LATENCY,
                    Metrics.DETECTION_LATENCY,
                    Metrics.MISTAKE_DURATION,
                    Metrics.RECOVERY_LATENCY,
                    Metrics.FAILURES,
                    Metrics.FALSE_SUSPICIONS,
                    Metrics.FALSE_FAILURES,
                    Metrics.UNNECESSARY_FAILURES,
                    Metrics.NEEDLESS_FAILOVERS);

    /// Those that follow from what entities state, and so need no messages in the trace.
    public static final List<EntityMetrics> OF_STATEMENTS =
            List.of(ROLE_VACANCY, PHASE_LATENCY, CUSTOM_LATENCY);

    private final String key = Kind.name(this).replace('-', '.');
    private final Tag tag;
    private final String description;

    EntityMetrics(Tag tag, String description) {
        this.tag = tag;
        this.description = description;
    }

    /// The samples for each value of its tag.
    SortedMap<String, Samples> measureEach(TagFilter filter) {
        var samples = new HashMap<String, Samples>();
        Function<String, Samples> named = name -> samples.computeIfAbsent(name, _ -> new Samples());
        ObjLongConsumer<String> add = (name, nanos) -> named.apply(name).add(nanos);
        switch (this) {
            case METHOD_LATENCY -> {
                readMethodLatencies(filter, add);
                OmittedTraffic.in(filter.trace()).ifPresent(it -> it.addLatenciesTo(named));
            }
            case ROLE_VACANCY -> readVacancies(filter, add);
            case PHASE_LATENCY ->
                    PhasePeriod.in(filter.trace()).stream()
                            .filter(it -> filter.takes(it.end()))
                            .forEach(it -> add.accept(it.phase(), it.length().toNanos()));
            case CUSTOM_LATENCY -> {
                for (var entry : filter.trace().only(DurationMeasured.class)) {
                    if (filter.takes(entry) && entry.what() instanceof DurationMeasured it) {
                        add.accept(it.name(), it.duration().toNanos());
                    }
                }
            }
        }
        return new TreeMap<>(samples);
    }

    private static void readMethodLatencies(TagFilter filter, ObjLongConsumer<String> add) {
        // A message goes by its type, unless its method is asked for.
        var asked = filter.value(Tag.METHOD).orElse("");
        BiFunction<String, Optional<String>, String> name =
                (method, type) -> method.equals(asked) ? method : type.orElse(method);
        for (var entry :
                filter.trace()
                        .only(MessageReceived.class, ResponseReceived.class, RpcTimedOut.class)) {
            if (filter.takes(entry)) {
                switch (entry.what()) {
                    case MessageReceived it when !it.blocking() ->
                            add.accept(
                                    name.apply(it.method(), it.arguments().messageType()),
                                    it.delay().toNanos());
                    case ResponseReceived it ->
                            add.accept(
                                    name.apply(it.method(), it.result().messageType()),
                                    it.latency().toNanos());
                    case RpcTimedOut it ->
                            add.accept(
                                    name.apply(
                                            it.method(),
                                            Optional.of(it.messageType())
                                                    .filter(type -> !type.isEmpty())),
                                    it.latency().toNanos());

                    default -> {}
                }
            }
        }
    }

    /// A vacancy is truncated at the end of the run, so a role that no entity takes is vacant
    /// throughout.
    private static void readVacancies(TagFilter filter, ObjLongConsumer<String> add) {
        var held = new TreeMap<String, List<Interval>>();
        filter.value(Tag.ROLE).ifPresent(it -> held.put(it, new ArrayList<>()));
        EntityRole.in(filter.trace())
                .forEach(it ->
                        held.computeIfAbsent(it.role(), _ -> new ArrayList<>())
                                .add(new Interval(it.from(), it.to())));
        held.forEach((role, periods) -> {
            for (var vacancy : new Interval(0, filter.end().nanos()).without(periods)) {
                long nanos = filter.overlap(vacancy.from(), vacancy.to());
                if (nanos > 0) {
                    add.accept(role, nanos);
                }
            }
        });
    }

    /// The part with one value of its tag.
    Part part(String value) {
        return new Part(this, Map.of(tag, value));
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public Family family() {
        return Family.LATENCY;
    }

    @Override
    public List<Tag> tags() {
        return List.of(Tag.DURING, tag);
    }

    @Override
    public Supplier<Samples> measure(TagFilter filter) {
        return () ->
                Samples.merge(
                        measureEach(filter).entrySet().stream()
                                .filter(it -> filter.is(tag, it.getKey()))
                                .map(Map.Entry::getValue)
                                .toList());
    }
}
