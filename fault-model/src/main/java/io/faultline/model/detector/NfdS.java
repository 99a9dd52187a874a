package io.faultline.model.detector;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Unwrapped;

import java.time.Duration;

/// Suspects a partition when the newest heartbeat that should have come by now has not: the one
/// that was due `shift` ago. The clocks of both nodes must agree.
///
/// So the time until a crash is suspected has a bound whatever the network does, and a heartbeat
/// that was late does not delay it. Source: NFD-S of Chen, Toueg & Aguilera, _On the quality of
/// service of failure detectors_, IEEE Transactions on Computers 51(5), 2002.
@Definition(
        "a shard is suspected when a heartbeat has not arrived `shift` after it was due. Requires"
                + " synchronised clocks")
public record NfdS(
        @Setting(value = "how late a heartbeat may arrive", byDefault = "2500ms") Duration shift,
        @Unwrapped Listening listening)
        implements SettledDetector {

    public NfdS {
        Require.notNegative("shift", shift);
    }

    @Override
    public boolean countsHeartbeats() {
        return true;
    }

    @Override
    public Tolerance tolerance() {
        return new Freshness();
    }

    private final class Freshness implements Tolerance {

        private long newest;
        private long heard;

        @Override
        public void begin(long now) {
            newest = now;
            heard = now;
        }

        @Override
        public void heard(long now) {
            heard(now, 0, now);
        }

        @Override
        public void heard(long now, long number, long due) {
            newest = Math.max(newest, due);
            heard = now;
        }

        /// Until the next heartbeat should have come.
        @Override
        public long suspicion() {
            return newest + heartbeat().toNanos() + shift.toNanos() - heard;
        }

        @Override
        public long failure() {
            return suspicion() + confirm();
        }
    }
}
