package io.faultline.model.detector;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Unwrapped;

import java.util.Arrays;
import java.util.Optional;

/// Suspects a partition when too many heartbeats are missing: so many in a row, or so many of the
/// last ones.
///
/// A heartbeat is missing when it is due and has not come. When that is, the watcher knows from the
/// last one that came: whole periods after it. How much later it may be is learnt from the last
/// ones. If they all came on the nanosecond, it may not be late at all; it is never given more than
/// a period.
///
/// Several that come in one period count once.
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
        @Unwrapped Listening listening)
        implements SettledDetector {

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

        // Of the last periods, the newest last: whether each was silent.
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

        /// How long it is until the heartbeat is missing that makes too many, if none comes from
        /// now on.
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

    /// How much the times from one heartbeat to the next have differed of late from whole periods.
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

        /// How late a heartbeat may be, so many periods after the last one that came. Clocks that
        /// disagree do so more in each period. Where one heartbeat alone decides, it has a whole
        /// period as long as little is known.
        long after(int periods, long period) {
            boolean isKnown = worstBefore != UNKNOWN || count > 0 && worst == 0;
            return periods == 1 && !isKnown
                    ? period
                    : Math.max(MARGIN, periods) * Math.max(worst, worstBefore);
        }
    }
}
