package io.faultline.model.runtime.net;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.history.DueRedeliveries.Delivery;

import java.time.Duration;

/// The time in which a broker may repeat deliveries, although it need not. It does so once its
/// timeout has expired and a consumer has resumed.
///
/// @param latest stands for all such deliveries
record RedeliveryWindow(Delivery latest, long timeoutEnd, long end, boolean hasResumed) {
    /// For one more attempt to subscribe, which common clients make every 5 s, and for the work.
    static final long MARGIN_NANOS = Duration.ofSeconds(6).toNanos();

    /// A consumer may never resume, or do so at another broker.
    private static final long MAX_ABSENCE_NANOS = Duration.ofMinutes(1).toNanos();

    static RedeliveryWindow open(Delivery latest, Duration timeout) {
        long now = Kronos.currentTime();
        long timeoutEnd = now + timeout.toNanos();
        return new RedeliveryWindow(
                latest, timeoutEnd, Math.max(timeoutEnd, now + MAX_ABSENCE_NANOS), false);
    }

    /// @param endsTimeout whether the broker no longer waits for its timeout
    RedeliveryWindow resumed(boolean endsTimeout) {
        if (hasResumed) {
            return this;
        }
        long now = Kronos.currentTime();
        return new RedeliveryWindow(
                latest, timeoutEnd, endsTimeout ? now : Math.max(timeoutEnd, now), true);
    }

    Delivery toDelivery() {
        return new Delivery(latest.call(), latest.nanos(), end + MARGIN_NANOS);
    }
}
