package io.faultline.model.script;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Turn;
import io.faultline.model.World;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.ReportKind;

import java.util.List;

/// It is reported that partitions failed to do their part.
@Definition("shards are reported for a missed barrier or a failed synchronisation")
public record Report(
        @Setting("the shards that are reported") List<PartitionId> partitions,
        @Setting(value = "the kind of failure that is reported", byDefault = "barrier-timeout")
                ReportKind kind,
        @Setting(value = "the number of reports", byDefault = "1") int times)
        implements Action {

    public Report {
        Require.notEmpty("report", "shards in 'partitions'", partitions);
        Require.atLeast(1, "times", times);
    }

    @Override
    public void perform(World world) {
        for (var partition : partitions) {
            for (int i = 0; i < times; i++) {
                Kronos.after(
                        0,
                        Turn.FAULT.of(partition),
                        () -> world.coordinator().report(partition, kind));
            }
        }
    }
}
