package io.faultline.model.history;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.CallObserved;

import java.time.Duration;
import java.util.List;

/// Annotates a trace with the deliveries whose acknowledgements a fault has prevented, or may have
/// undone. The broker repeats them after a timeout, while all else seems to work.
public record DueRedeliveries(List<Delivery> deliveries) {
    /// The name of a delivery that cannot be read, whose existence and timeout are guessed.
    public static final String UNREAD = "deliver *";

    /// How long a run of episodes waits for such a delivery: a minute, and the time for its work.
    public static final long MAX_GUESSED_NANOS = Duration.ofSeconds(66).toNanos();

    public static boolean isGuess(CallObserved delivery) {
        return delivery.call().equals(UNREAD);
    }

    /// @param untilNanos from when on it can no longer be repeated
    public record Delivery(CallObserved call, long nanos, long untilNanos) {
        /// One that is awaited until it is repeated.
        public Delivery(CallObserved call, long nanos) {
            this(call, nanos, Long.MAX_VALUE);
        }
    }

    /// @param faultsEnd a later delivery does not count, because no fault has interrupted it
    public static List<CallObserved> in(Trace trace, long faultsEnd, long now) {
        return Annotation.at(trace, 0, DueRedeliveries.class).stream()
                .flatMap(it -> it.deliveries.stream())
                .filter(it -> it.nanos <= faultsEnd && now < it.untilNanos)
                .map(Delivery::call)
                .toList();
    }

    public void attachTo(Trace trace) {
        new Annotation<>(trace.get(0), this).attachTo(trace);
    }
}
