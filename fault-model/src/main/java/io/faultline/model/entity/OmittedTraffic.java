package io.faultline.model.entity;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.EntityObserved.MessageReceived;
import io.faultline.model.observation.EntityObserved.Received;
import io.faultline.model.observation.EntityObserved.ResponseReceived;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;

/// Annotates a trace that lacks some of the messages and timers of entities, with what its metrics
/// need of them. They are still part of the fingerprint. This type is not part of the supported
/// API.
public final class OmittedTraffic {
    private final SimTime since;
    private final Durations delays = new Durations();
    private final Map<String, Durations> latenciesByName = new LinkedHashMap<>();

    private static final class Durations {
        private long[] nanos = new long[16];
        private int size;

        void add(long value) {
            if (size == nanos.length) {
                nanos = Arrays.copyOf(nanos, 2 * size);
            }
            nanos[size++] = value;
        }

        void forEach(LongConsumer reader) {
            for (int i = 0; i < size; i++) {
                reader.accept(nanos[i]);
            }
        }
    }

    OmittedTraffic(SimTime since) {
        this.since = since;
    }

    /// Empty if a trace is complete.
    public static Optional<OmittedTraffic> in(Trace trace) {
        var found = Annotation.in(trace, OmittedTraffic.class);
        return found.isEmpty() ? Optional.empty() : Optional.of(found.getFirst().value());
    }

    void add(Received message, String receiver) {
        if (!message.from().equals(receiver)) {
            delays.add(message.delay().toNanos());
        }
        if (message instanceof MessageReceived it && !it.blocking()) {
            latenciesOf(it.arguments().messageType().orElse(it.method())).add(it.delay().toNanos());
        } else if (message instanceof ResponseReceived it) {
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

    /// The samples of `message.delay`.
    public void forEachDelay(LongConsumer reader) {
        delays.forEach(reader);
    }

    /// The samples of `method.latency`, with the type or else the method of each message.
    public void forEachLatency(ObjLongConsumer<String> reader) {
        latenciesByName.forEach((name, all) -> all.forEach(nanos -> reader.accept(name, nanos)));
    }
}
