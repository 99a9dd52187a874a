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

        private final long period = heartbeat().toNanos();
        private final Unevenness unevenness = new Unevenness();

        // Whether each recent period was silent, oldest first.
        private final boolean[] silent = new boolean[window.orElse(misses)];
        private boolean hasHeard;
        private long last;
        private long suspicion;

        @Override
        public void begin(long now) {
            Arrays.fill(silent, false);
            unevenness.forget();
            hasHeard = false;
            last = now;
            suspicion = reckon();
        }

        @Override
        public void heard(long now) {
            int passed = Math.clamp(Math.round((double) (now - last) / period), 0, 1 << 30);
            if (hasHeard) {
                unevenness.add(Math.abs(now - last - passed * period));
            }
            for (int i = 0; i < silent.length && passed > 0; i++) {
                silent[i] = i + passed >= silent.length || silent[i + passed];
            }
            silent[silent.length - 1] = false;
            hasHeard = true;
            last = now;
            suspicion = reckon();
        }

        /// Returns the silence after which the miss count reaches the limit, if no more heartbeats
        /// arrive.
        private long reckon() {
            int count = 0;
            for (boolean one : silent) {
                count += one ? 1 : 0;
            }
            int more = 0;
            while (count < misses) {
                count += silent[more] ? 0 : 1;
                more++;
            }
            return more == 0 ? 0 : more * period + Math.min(period, unevenness.after(more, period));
        }

        @Override
        public long suspicion() {
            return suspicion;
        }

        @Override
        public long failure() {
            return suspicion + confirm();
        }
    }

    /// The recent jitter: the largest deviation of a heartbeat interval from whole periods.
    private static final class Unevenness {

        private static final int MANY = 30;
        private static final int MARGIN = 4;
        private static final long UNKNOWN = -1;

        private long worst;
        private long worstBefore;
        private int count;

        void forget() {
            worst = 0;
            worstBefore = UNKNOWN;
            count = 0;
        }

        void add(long difference) {
            worst = Math.max(worst, difference);
            count++;
            if (count == MANY) {
                worstBefore = worst;
                worst = 0;
                count = 0;
            }
        }

        /// Returns how late a heartbeat may be, N periods after the last one received. Clock drift
        /// accumulates with each period. If a single miss decides, the allowance is a whole period
        /// until enough samples exist.
        long after(int periods, long period) {
            boolean isKnown = worstBefore != UNKNOWN || count > 0 && worst == 0;
            return periods == 1 && !isKnown
                    ? period
                    : Math.max(MARGIN, periods) * Math.max(worst, worstBefore);
        }
    }
}
