package io.faultline.model.recovery;

import io.faultline.kernel.random.Distribution;
import io.faultline.model.Bandwidth;
import io.faultline.model.Bytes;
import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;

/// What it costs to move entities from node to node.
public record TransferSettings(
        @Setting(value = "the size of one entity", byDefault = "1KB") Bytes entitySize,
        @Setting(
                        value = "the bandwidth at which a node sends entities, one batch at a time",
                        byDefault = "100MB/s")
                Bandwidth bandwidth,
        @Setting(
                        value =
                                "the time that the receiving node spends on each entity, in its"
                                        + " work queue",
                        byDefault = "10us")
                Duration ingest,
        @Setting(value = "the number of entities per batch", byDefault = "100") int batch) {

    /// What moving costs if nothing else is said.
    static final TransferSettings NOTHING =
            new TransferSettings(
                    new Bytes(0), new Bandwidth(new Bytes(1)), Duration.ZERO, Integer.MAX_VALUE);

    public TransferSettings {
        Require.notNegative("ingest", ingest);
        Require.atLeast(1, "batch", batch);
    }

    /// How long a node needs to send so many entities, in nanoseconds.
    long sending(int entities) {
        return bandwidth.nanosFor((double) entitySize.count() * entities);
    }

    /// How long a node needs to take so many entities in, in nanoseconds.
    long takingIn(int entities) {
        return Distribution.spanOf((double) ingest.toNanos() * entities);
    }

    /// How long it takes at least to move so many entities from one node to another.
    public Duration moving(int entities) {
        return Duration.ofNanos(sending(entities) + takingIn(entities));
    }
}
