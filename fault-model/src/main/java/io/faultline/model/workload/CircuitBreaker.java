package io.faultline.model.workload;

import io.faultline.model.observation.RequestObserved.BreakerState;

import java.util.OptionalLong;

/// A client-side circuit breaker for one shard. Consecutive failures open the breaker; after the
/// reset time it is half-open and admits a few trial requests, which close or reopen it.
///
/// The breaker has no timer: it stays open until the first request after the reset time.
final class CircuitBreaker {

    private final BreakerSettings settings;
    private BreakerState state = BreakerState.CLOSED;
    private long period;
    private long openedAt;
    private int failures;
    private int admitted;
    private int successes;

    CircuitBreaker(BreakerSettings settings) {
        this.settings = settings;
    }

    BreakerState state() {
        return state;
    }

    /// Admits or rejects a request.
    ///
    /// @param now in nanoseconds
    /// @return the number of the current state period, for [#ended]; empty if rejected
    OptionalLong admit(long now) {
        if (state == BreakerState.OPEN && now - openedAt >= settings.reset().toNanos()) {
            become(BreakerState.HALF_OPEN);
        }
        boolean isAdmitted =
                switch (state) {
                    case CLOSED -> true;
                    case OPEN -> false;
                    case HALF_OPEN -> admitted < settings.trials();
                };
        if (!isAdmitted) {
            return OptionalLong.empty();
        }
        admitted++;
        return OptionalLong.of(period);
    }

    /// Records the outcome of a request, unless the state has changed since its admission.
    void ended(long admittedIn, boolean isSuccess, long now) {
        if (admittedIn != period) {
            return;
        }
        if (isSuccess) {
            failures = 0;
            successes++;
            if (state == BreakerState.HALF_OPEN && successes == settings.trials()) {
                become(BreakerState.CLOSED);
            }
            return;
        }
        failures++;
        if (state == BreakerState.HALF_OPEN || failures == settings.failures()) {
            become(BreakerState.OPEN);
            openedAt = now;
        }
    }

    private void become(BreakerState next) {
        state = next;
        period++;
        failures = 0;
        admitted = 0;
        successes = 0;
    }
}
