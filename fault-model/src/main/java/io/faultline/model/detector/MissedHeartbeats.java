package io.faultline.model.detector;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Unwrapped;

import java.util.Arrays;
import java.util.Optional;

/// A failure detector that suspects a shard after N missed heartbeats, either consecutive or within
/// a window of recent ones.
///
/// Heartbeats are due at whole periods after the last one received. The allowance for lateness is
/// learnt from recent jitter: it is 0 if heartbeats were exactly on time, and at most one period.
/// Several heartbeats in one period count once.
@Definition(
        "a shard is suspected after `misses` missed heartbeats, either consecutive or among the"
            + " last `window`. If heartbeats arrive irregularly, a miss may be counted up to one"
            + " period late")
public record MissedHeartbeats(
        @Setting(value = "the number of missed heartbeats that raises suspicion", byDefault = "3")
                int misses,
        @Setting(
                        "the number of recent heartbeats in which misses are counted, including the"
                                + " one now due; default: misses must be consecutive")
                Optional<Integer> window,
        @Unwrapped HeartbeatSettings listening)
        implements StandardHeartbeatDetector {

    public MissedHeartbeats {
        Require.atLeast(1, "misses", misses);
        Require.atLeast(misses, "window", window.orElse(misses));
    }

    @Override
    public Tolerance tolerance() {
        return new Count();
    }

    private final class Count implements Tolerance {

        private final long periodNanos = heartbeat().toNanos();
        private final Unevenness unevenness = new Unevenness();

        // Whether each recent period was silent, oldest first.
        private final boolean[] silentPeriods = new boolean[window.orElse(misses)];
        private boolean hasHeardHeartbeat;
        private long lastHeardAt;
        private long suspicion;

        @Override
        public void begin(long now) {
            Arrays.fill(silentPeriods, false);
            unevenness.reset();
            hasHeardHeartbeat = false;
            lastHeardAt = now;
            suspicion = computeSuspicionTimeout();
        }

        @Override
        public void heard(long now) {
            int passed =
                    Math.clamp(Math.round((double) (now - lastHeardAt) / periodNanos), 0, 1 << 30);
            if (hasHeardHeartbeat) {
                unevenness.add(Math.abs(now - lastHeardAt - passed * periodNanos));
            }
            for (int i = 0; i < silentPeriods.length && passed > 0; i++) {
                silentPeriods[i] = i + passed >= silentPeriods.length || silentPeriods[i + passed];
            }
            silentPeriods[silentPeriods.length - 1] = false;
            hasHeardHeartbeat = true;
            lastHeardAt = now;
            suspicion = computeSuspicionTimeout();
        }

        /// Returns the silence after which the miss count reaches the limit, if no more heartbeats
        /// arrive.
        private long computeSuspicionTimeout() {
            int count = 0;
            for (boolean one : silentPeriods) {
                count += one ? 1 : 0;
            }
            int more = 0;
            while (count < misses) {
                count += silentPeriods[more] ? 0 : 1;
                more++;
            }
            return more == 0
                    ? 0
                    : more * periodNanos
                            + Math.min(periodNanos, unevenness.after(more, periodNanos));
        }

        @Override
        public long suspicion() {
            return suspicion;
        }

        @Override
        public long failure() {
            return suspicion + confirmationNanos();
        }
    }

    /// The recent jitter: the largest deviation of a heartbeat interval from whole periods.
    private static final class Unevenness {

        private static final int WINDOW_SIZE = 30;
        private static final int MIN_MARGIN_FACTOR = 4;
        private static final long UNKNOWN = -1;

        private long maxDeviation;
        private long previousMaxDeviation;
        private int count;

        void reset() {
            maxDeviation = 0;
            previousMaxDeviation = UNKNOWN;
            count = 0;
        }

        void add(long difference) {
            maxDeviation = Math.max(maxDeviation, difference);
            count++;
            if (count == WINDOW_SIZE) {
                previousMaxDeviation = maxDeviation;
                maxDeviation = 0;
                count = 0;
            }
        }

        /// Returns how late a heartbeat may be, N periods after the last one received. Clock drift
        /// accumulates with each period. If a single miss decides, the allowance is a whole period
        /// until enough samples exist.
        long after(int periods, long period) {
            boolean isKnown = previousMaxDeviation != UNKNOWN || count > 0 && maxDeviation == 0;
            return periods == 1 && !isKnown
                    ? period
                    : Math.max(MIN_MARGIN_FACTOR, periods)
                            * Math.max(maxDeviation, previousMaxDeviation);
        }
    }
}
