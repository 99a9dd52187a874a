package io.faultline.report.diagnosis;

import io.faultline.kernel.SimTime;
import io.faultline.model.Rate;
import io.faultline.model.workload.Workload;

import java.util.ArrayList;
import java.util.List;

/// How much clients ask for in the course of a run, as its scenario says; repetitions are not part
/// of it.
///
/// @param levels in order of time, the first from the start of the run on
public record OfferedLoad(List<Level> levels) {

    /// The same from the start to the end.
    public static final OfferedLoad STEADY = new OfferedLoad(List.of(new Level(SimTime.ZERO, 1)));

    /// From a time on, clients want so much.
    public record Level(SimTime from, double perSecond) {}

    public OfferedLoad {
        levels = List.copyOf(levels);
        if (levels.isEmpty() || !levels.getFirst().from.equals(SimTime.ZERO)) {
            throw new IllegalArgumentException(
                    "the first load level must begin at the start of the run; got " + levels);
        }
    }

    /// That of a workload whose schedule counts from the start of the run.
    public static OfferedLoad of(Workload workload) {
        var levels = new ArrayList<Level>();
        levels.add(new Level(SimTime.ZERO, workload.rate().perSecond()));
        for (var change : workload.schedule()) {
            double rate = change.rate().map(Rate::perSecond).orElse(0.0);
            if (change.at().isZero()) {
                levels.clear();
            }
            if (levels.isEmpty() || levels.getLast().perSecond != rate) {
                levels.add(new Level(SimTime.of(change.at()), rate));
            }
        }
        return new OfferedLoad(levels);
    }

    /// The same in a run that ends then.
    OfferedLoad until(SimTime end) {
        return new OfferedLoad(
                levels.stream()
                        .filter(level ->
                                level.from.equals(SimTime.ZERO) || level.from.isBefore(end))
                        .toList());
    }

    /// How much clients want at the end.
    Level last() {
        return levels.getLast();
    }
}
