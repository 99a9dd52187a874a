package io.faultline.model.detector;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Unwrapped;

import java.time.Duration;

/// The NFD-S failure detector: it suspects a shard when a heartbeat has not arrived `shift` after
/// its scheduled sending time. The clocks of both nodes must be synchronised.
///
/// The detection time is therefore bounded whatever the network does, and a late heartbeat does not
/// extend it. Source: NFD-S of Chen, Toueg & Aguilera, _On the quality of service of failure
/// detectors_, IEEE Transactions on Computers 51(5), 2002.
@Definition(
        "a shard is suspected when a heartbeat has not arrived `shift` after it was due. Requires"
                + " synchronised clocks")
public record NfdS(
        @Setting(value = "how late a heartbeat may arrive", byDefault = "2500ms") Duration shift,
        @Unwrapped HeartbeatSettings listening)
        implements StandardHeartbeatDetector {

    public NfdS {
        Require.notNegative("shift", shift);
    }

    @Override
    public boolean needsSequenceNumbers() {
        return true;
    }

    @Override
    public Tolerance tolerance() {
        return new Freshness();
    }

    private final class Freshness implements Tolerance {

        private long newestSendTime;
        private long heard;

        @Override
        public void begin(long now) {
            newestSendTime = now;
            heard = now;
        }

        @Override
        public void heard(long now) {
            heard(now, 0, now);
        }

        @Override
        public void heard(long now, long number, long due) {
            newestSendTime = Math.max(newestSendTime, due);
            heard = now;
        }

        /// The time from the last arrival to the deadline of the next heartbeat.
        @Override
        public long suspicion() {
            return newestSendTime + heartbeat().toNanos() + shift.toNanos() - heard;
        }

        @Override
        public long failure() {
            return suspicion() + confirmationNanos();
        }
    }
}
