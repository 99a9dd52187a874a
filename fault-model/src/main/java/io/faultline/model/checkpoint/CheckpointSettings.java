package io.faultline.model.checkpoint;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Bandwidth;
import io.faultline.model.Bytes;
import io.faultline.model.Part;
import io.faultline.model.PartContext;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Turn;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;

/// How partitions write their state to the disks of their nodes, and read it again.
public record CheckpointSettings(
        @Setting(
                        "the time from one checkpoint to the next; if left out, the best one for"
                                + " `failures`, or else 5m")
                Optional<Duration> interval,
        @Setting(
                        "the mean time between failures of a node, from which the interval is"
                                + " computed; if left out, interval says it")
                Optional<Duration> failures,
        @Setting(
                        value =
                                "whether operations are refused while a checkpoint is written; the"
                                        + " next one then begins an `interval` after the last one"
                                        + " is durable",
                        byDefault = "false")
                boolean blocking,
        @Setting(value = "what writing takes besides the time for the data", byDefault = "0ms")
                Duration duration,
        @Setting(value = "how much state a partition has", byDefault = "0B") Bytes state,
        @Setting(
                        "how much of it changes in a second; all of it may have changed at any time"
                                + " if left out")
                Optional<Bandwidth> changes,
        @Setting(
                        value =
                                "every n-th checkpoint is a full one; the others hold what has"
                                        + " changed since the one before",
                        byDefault = "1")
                int fullEvery,
        @Setting("how much the disk writes or reads in a second; unlimited if left out")
                Optional<Bandwidth> disk,
        @Setting("how checkpoints are compressed; not at all if left out")
                Optional<Compression> compression,
        @Setting(
                        "after which time a checkpoint that is still being written is given up;"
                                + " never if left out")
                Optional<Duration> timeout,
        @Setting(
                        value =
                                "whether it is only given up when the next one is due, and may be"
                                        + " written until then",
                        byDefault = "false")
                boolean timeoutWaits,
        @Setting(
                        "how many in a row may be given up; with one more, the partition goes back"
                                + " to its last checkpoint, or begins from scratch; any number if"
                                + " left out")
                Optional<Integer> tolerated,
        @Setting(value = "how old a checkpoint becomes before it is dropped", byDefault = "168h")
                Duration retention,
        @Setting("how many checkpoints are kept; any number if left out") Optional<Integer> keep,
        @Setting(value = "what restoring takes besides the time for the data", byDefault = "30s")
                Duration restart,
        @Setting(
                        "the time to go back to: the newest checkpoint that is not younger is"
                                + " restored; the newest of all if left out")
                Optional<Duration> target,
        @Setting(
                        "for how long a written checkpoint is in the memory of the operating system"
                                + " alone, where a crash takes it; not at all if left out")
                Optional<Duration> unflushed)
        implements Part {

    private static final Duration USUAL = Duration.ofMinutes(5);

    public CheckpointSettings {
        if (interval.isPresent() && failures.isPresent()) {
            throw new IllegalArgumentException(
                    "interval is computed from failures, so only one of them can be given");
        }
        Require.positive("retention", retention);
        Require.notNegative("duration", duration);
        Require.notNegative("restart", restart);
        Require.atLeast(1, "fullEvery", fullEvery);
        keep.ifPresent(each -> Require.atLeast(1, "keep", each));
        if (fullEvery > 1 && changes.isEmpty()) {
            throw new IllegalArgumentException(
                    "fullEvery needs changes, which says how much the others hold");
        }
        timeout.ifPresent(each -> Require.positive("timeout", each));
        if (tolerated.isPresent() && (tolerated.get() < 0 || timeout.isEmpty())) {
            throw new IllegalArgumentException(
                    "tolerated must be at least 0, and needs timeout, which gives checkpoints up");
        }
        failures.ifPresent(each -> Require.positive("failures", each));
        if (!period(interval, failures, writing(duration, state, disk, compression)).isPositive()) {
            throw new IllegalArgumentException(
                    failures.isPresent()
                            ? "failures needs duration, or state and disk: a checkpoint that takes"
                                    + " no time has no best interval"
                            : "interval must be longer than 0");
        }
    }

    /// The time from one checkpoint to the next.
    Duration period() {
        return period(interval, failures, writing(duration, state, disk, compression));
    }

    private static Duration period(
            Optional<Duration> interval, Optional<Duration> failures, Duration writing) {
        return interval.or(() -> failures.map(mean -> CheckpointInterval.daly(writing, mean)))
                .orElse(USUAL);
    }

    /// How long after its start an unfinished checkpoint is aborted; empty if it never is.
    public Optional<Duration> deadline() {
        return timeoutWaits
                ? timeout.filter(_ -> !blocking)
                        .map(it ->
                                period().multipliedBy(
                                                Math.ceilDiv(it.toNanos(), period().toNanos())))
                : timeout;
    }

    /// How long it takes to write a full checkpoint to an idle disk.
    public Duration writing() {
        return writing(duration, state, disk, compression);
    }

    private static Duration writing(
            Duration duration,
            Bytes state,
            Optional<Bandwidth> disk,
            Optional<Compression> compression) {
        return duration.plusNanos(transfer(state.count(), disk, compression));
    }

    /// How much has changed in a time.
    long changed(long nanos) {
        return changes.map(rate -> rate.perSecond().count() * (nanos / 1e9))
                .map(bytes -> Math.min(state.count(), Math.round(bytes)))
                .orElse(state.count());
    }

    /// How long it takes to write or read data, in nanoseconds. It is compressed on the way, so the
    /// slower of the two counts.
    long transfer(long bytes) {
        return transfer(bytes, disk, compression);
    }

    private static long transfer(
            long bytes, Optional<Bandwidth> disk, Optional<Compression> compression) {
        double ratio = compression.map(Compression::ratio).orElse(1.0);
        long moving = disk.map(rate -> rate.nanosFor(bytes / ratio)).orElse(0L);
        long packing = compression.map(packer -> packer.rate().nanosFor(bytes)).orElse(0L);
        return Math.max(moving, packing);
    }

    @Override
    public void install(PartContext context) {
        var checkpointers = new ArrayList<Checkpointer>();
        context.onMeeting(partitions -> {
            for (var partition : partitions) {
                var checkpointer = new Checkpointer(partition, this);
                checkpointers.add(checkpointer);
                partition.host().house(checkpointer);
                partition.meetCheckpointer(checkpointer);
            }
        });
        context.onStartOfEach((partition, late) -> {
            var checkpointer = checkpointers.get(partition.rank());
            Kronos.after(late, Turn.TIMER.of(partition), () -> checkpointer.start());
        });
    }

    /// How checkpoints are compressed: less is written, but the processor has to keep up.
    public record Compression(
            @Setting(value = "how many times smaller the data becomes", byDefault = "3")
                    double ratio,
            @Setting("how much data is compressed, or decompressed, in a second") Bandwidth rate) {

        public Compression {
            if (!(ratio >= 1) || Double.isInfinite(ratio)) {
                throw new IllegalArgumentException("ratio must be at least 1, but was " + ratio);
            }
        }
    }
}
