package io.faultline.model.monitor;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Part;
import io.faultline.model.PartContext;
import io.faultline.model.Probability;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Turn;

import java.time.Duration;

/// How the health of the system is watched.
public record MonitorSettings(
        @Setting(value = "the interval between samples", byDefault = "1s") Duration poll,
        @Setting(value = "the number of samples retained", byDefault = "100") int history,
        @Setting(value = "the limits beyond which alerts are raised", byDefault = "{}")
                AlertLimits limits,
        @Setting(
                        value =
                                "the number of consecutive samples that must exceed a limit to"
                                        + " raise its alert",
                        byDefault = "1")
                int raiseAfter,
        @Setting(
                        value =
                                "the number of consecutive samples that must be clear to end the"
                                        + " alert",
                        byDefault = "1")
                int clearAfter,
        @Setting(
                        value =
                                "hysteresis: how far inside its limit a value must be to count as"
                                    + " clear, as a fraction of the distance from the limit to the"
                                    + " best value",
                        byDefault = "0%")
                Probability slack)
        implements Part {

    public MonitorSettings {
        Require.positive("poll", poll);
        Require.atLeast(1, "history", history);
        Require.atLeast(1, "raiseAfter", raiseAfter);
        Require.atLeast(1, "clearAfter", clearAfter);
    }

    @Override
    public void install(PartContext context) {
        var coordinator = context.coordinator();
        var monitor =
                context.house(
                        new HealthMonitor(
                                coordinator.host(),
                                this,
                                coordinator,
                                context.topology().partitions()));
        coordinator.subscribe(monitor);
        context.onStart(() -> Kronos.after(0, Turn.SAMPLING.ofNobody(), () -> monitor.start()));
    }
}
