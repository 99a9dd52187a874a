package io.faultline.report.metric;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.Hashed;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.EntityObserved.MessageReceived;
import io.faultline.model.observation.EntityObserved.Received;
import io.faultline.model.observation.EntityObserved.ResponseReceived;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// Annotates a trace that lacks some of the messages and timers of entities, with what its metrics
/// need of them. They are still part of the fingerprint. This type is not part of the supported
/// API.
public final class OmittedTraffic {
    private final Durations delays = new Durations();
    private final Map<String, Durations> latenciesByName = new LinkedHashMap<>();

    /// Null until the first is omitted.
    private SimTime since;

    private long deliveries;

    /// Buffers samples, because a histogram costs more than all those of a short run.
    private static final class Durations {
        private static final int MAX_BUFFERED = 1 << 16;

        private final Samples earlier = new Samples();
        private long[] nanos = new long[16];
        private int size;

        void add(long value) {
            if (size == MAX_BUFFERED) {
                addBufferTo(earlier);
                size = 0;
            } else if (size == nanos.length) {
                nanos = Arrays.copyOf(nanos, 2 * size);
            }
            nanos[size++] = value;
        }

        void addTo(Samples samples) {
            samples.add(earlier);
            addBufferTo(samples);
        }

        private void addBufferTo(Samples samples) {
            for (int i = 0; i < size; i++) {
                samples.add(nanos[i]);
            }
        }
    }

    private OmittedTraffic() {}

    /// Takes each message or timer that the trace of a simulation omits, with its entity.
    ///
    /// @param statedEnd later deliveries are not counted
    public static BiConsumer<Hashed, String> recorder(Simulation simulation, SimTime statedEnd) {
        var omitted = new OmittedTraffic();
        return (what, entity) -> {
            if (omitted.since == null) {
                omitted.since = simulation.now();
                new Annotation<>(simulation.trace().get(0), omitted).attachTo(simulation.trace());
            }
            omitted.add(what, entity, !simulation.now().isAfter(statedEnd));
        };
    }

    /// Annotates a trace that has no messages or timers at all, and whose metrics count none.
    public static void markAllOmitted(Trace trace) {
        var omitted = new OmittedTraffic();
        omitted.since = SimTime.ZERO;
        if (trace.size() > 0) {
            new Annotation<>(trace.get(0), omitted).attachTo(trace);
        }
    }

    /// Empty if a trace is complete.
    public static Optional<OmittedTraffic> in(Trace trace) {
        var found = Annotation.in(trace, OmittedTraffic.class);
        return found.isEmpty() ? Optional.empty() : Optional.of(found.getFirst().value());
    }

    private void add(Hashed what, String entity, boolean isCounted) {
        if (what instanceof Received it && !it.from().equals(entity)) {
            delays.add(it.delay().toNanos());
            deliveries += isCounted ? 1 : 0;
        }
        if (what instanceof MessageReceived it && !it.blocking()) {
            latenciesOf(it.arguments().messageType().orElse(it.method())).add(it.delay().toNanos());
        } else if (what instanceof ResponseReceived it) {
            latenciesOf(it.result().messageType().orElse(it.method())).add(it.latency().toNanos());
        }
    }

    private Durations latenciesOf(String name) {
        var known = latenciesByName.get(name);
        return known != null ? known : latenciesByName.computeIfAbsent(name, _ -> new Durations());
    }

    /// When the first was omitted.
    public SimTime since() {
        return since;
    }

    long deliveries() {
        return deliveries;
    }

    /// Adds the samples of `message.delay`.
    void addDelaysTo(Samples samples) {
        delays.addTo(samples);
    }

    /// Adds the samples of `method.latency`, by the type or else the method of each message.
    void addLatenciesTo(Function<String, Samples> samples) {
        latenciesByName.forEach((name, it) -> it.addTo(samples.apply(name)));
    }
}
