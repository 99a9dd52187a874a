package io.faultline.model.lockstep;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Part;
import io.faultline.model.PartContext;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Turn;

import java.time.Duration;
import java.util.ArrayList;

/// Settings for loosely synchronised execution. Each shard works in fixed time slices, and after
/// each slice waits, up to a timeout, for its neighbours on a ring. There is no global barrier.
public record Lockstep(
        @Setting(value = "how long a shard works on one slice", byDefault = "100ms") Duration slice,
        @Setting(
                        value =
                                "how long a shard waits for its neighbours after a slice before it"
                                        + " continues without them",
                        byDefault = "200ms")
                Duration patience,
        @Setting(
                        value =
                                "the number of neighbours on each side, by rank, that a shard waits"
                                        + " for",
                        byDefault = "1")
                int neighbours)
        implements Part {

    public Lockstep {
        Require.positive("slice", slice);
        Require.notNegative("patience", patience);
        Require.atLeast(1, "neighbours", neighbours);
    }

    @Override
    public void install(PartContext context) {
        var steppers = new ArrayList<Stepper>();
        context.onMeeting(partitions -> {
            for (var partition : partitions) {
                steppers.add(context.house(new Stepper(partition, this, partitions.size())));
            }
            steppers.forEach(stepper -> stepper.meet(steppers));
        });
        context.onStartOfEach((partition, late) -> {
            var stepper = steppers.get(partition.rank());
            Kronos.after(late, Turn.DELIVERY.of(partition), () -> stepper.start());
        });
    }
}
