package com.acme.raft;

import io.faultline.kernel.Trace;
import io.faultline.model.Setting;
import io.faultline.report.goal.Aftermath;
import io.faultline.report.goal.OwnGoal;
import io.faultline.report.goal.Reach;

import java.time.Duration;

/// The client makes progress.
public record WritesGoOn(
        @Setting(value = "how long a write may take", byDefault = "1s") Duration patience)
        implements OwnGoal {

    @Override
    public String description() {
        return "writes take no longer than " + patience.toMillis() + " ms";
    }

    @Override
    public Reach reach(Trace trace, Aftermath aftermath) {
        var last = new boolean[1];
        return Reach.atEachInstant(
                trace,
                entry -> {
                    if (entry.what() instanceof Client.Wrote(_, var took)) {
                        last[0] = took.compareTo(patience) <= 0;
                    }
                },
                () -> last[0]);
    }
}
