package io.faultline.model.member;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Definition;
import io.faultline.model.Part;
import io.faultline.model.PartContext;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Turn;

import java.time.Duration;

/// Settings for liveness probes, like those of the kubelet or an auto-scaling group. A [Checker]
/// probes each node periodically, and kills and restarts it after a number of consecutive failures.
public record HealthChecks(
        @Setting(
                        value =
                                "whether a health check waits in the node's `queue` behind all"
                                        + " other work, or is handled `beside` it",
                        byDefault = "queue")
                Path path,
        @Setting(value = "the interval between health checks of a node", byDefault = "10s")
                Duration period,
        @Setting(value = "how long a response may take", byDefault = "1s") Duration timeout,
        @Setting(
                        value =
                                "the number of consecutive failed checks after which the node is"
                                        + " killed",
                        byDefault = "3")
                int failures,
        @Setting(value = "how long a killed node takes to restart", byDefault = "1s")
                Duration restart,
        @Setting(value = "how long after each start a node is not checked", byDefault = "0s")
                Duration grace)
        implements Part {

    /// How a node handles a probe.
    public enum Path {
        @Definition(
                "in the node's work queue, like a request: a node that is restoring a checkpoint"
                        + " after a start does not respond")
        QUEUE,
        @Definition("outside the work queue, as if by a dedicated thread")
        BESIDE
    }

    public HealthChecks {
        Require.positive("period", period);
        Require.positive("timeout", timeout);
        Require.positive("restart", restart);
        Require.atLeast(1, "failures", failures);
        Require.notNegative("grace", grace);
    }

    @Override
    public void install(PartContext context) {
        var checkers =
                context.hosts().stream()
                        .distinct()
                        .map(node -> new Checker(context.house(new Answerer(node, path)), this))
                        .toList();
        context.onStart(() -> {
            for (var checker : checkers) {
                Kronos.after(checker.phase(), Turn.TIMER.ofNobody(), () -> checker.nodeStarted());
            }
        });
    }
}
