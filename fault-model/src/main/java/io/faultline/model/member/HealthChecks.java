package io.faultline.model.member;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Definition;
import io.faultline.model.Part;
import io.faultline.model.PartContext;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Turn;

import java.time.Duration;

/// Something on each machine asks its node again and again whether it works, and kills it when it
/// has not answered so many times in a row; as the kubelet does with liveness probes, and as groups
/// of machines do that replace each other.
public record HealthChecks(
        @Setting(
                        value =
                                "whether the answer waits in the `queue` of the node behind all"
                                        + " other work, or is given `beside` it",
                        byDefault = "queue")
                Path path,
        @Setting(value = "the period at which a node is asked", byDefault = "10s") Duration period,
        @Setting(value = "how long an answer may take", byDefault = "1s") Duration timeout,
        @Setting(
                        value = "how many answers in a row have to be missing until it is killed",
                        byDefault = "3")
                int failures,
        @Setting(value = "how long it takes until it runs again", byDefault = "1s")
                Duration restart,
        @Setting(value = "for how long after each start it is not asked", byDefault = "0s")
                Duration grace)
        implements Part {

    /// Which way a question takes through a node.
    public enum Path {
        @Definition(
                "in the queue of all work, as a request: a node that restores a checkpoint after a"
                        + " start does not answer")
        QUEUE,
        @Definition("beside that queue, as where a thread of its own answers")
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
