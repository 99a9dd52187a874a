package io.faultline.scenario;

import io.faultline.kernel.Trace;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.random.Distribution;
import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.fault.Episodes;
import io.faultline.model.fault.FaultPlan.Planned;
import io.faultline.model.observation.Observed;
import io.faultline.report.course.Authority;
import io.faultline.scenario.format.Inline;
import io.faultline.scenario.format.Pattern;

import java.time.Duration;
import java.util.Optional;

/// When something has been observed, in its window: at that instant, before whatever else happens
/// there, or some time later. Once, unless it is said how often.
@Definition(
        "when an observation is made within the fault's window, before any other event at that"
                + " instant")
public record After(
        @Inline("observation") Pattern<Observed> pattern,
        @Setting("the controller or actor that made the observation; default: any")
                Optional<String> by,
        @Setting(value = "the delay between the observation and the fault", byDefault = "0ms")
                Distribution delay)
        implements Schedule {

    @Override
    public void plan(Planned fault, Timing timing) {
        var reaction =
                new Object() {
                    final Authority inCharge = Authority.inCharge();
                    int left = timing.times().orElse(1);

                    void see(Trace.Entry entry) {
                        var now = timing.sinceChaos(entry.time());
                        var what = inCharge.hear(entry);
                        if (left > 0
                                && timing.isOpen(now)
                                && pattern.matches(what, entry.actor(), by)
                                && timing.gate().map(Episodes.Gate::tryEnter).orElse(true)) {
                            left--;
                            react(fault, timing, now);
                        }
                    }
                };
        Kronos.onObservation(reaction::see);
    }

    private void react(Planned fault, Timing timing, Duration now) {
        timing.strikeWithin(
                fault, now.plus(Timing.draw(delay, fault, "delay")), timing.length(fault));
    }

    @Override
    public boolean saysWhenItEnds() {
        return false;
    }

    @Override
    public boolean repeats() {
        return true;
    }
}
