package io.faultline.report.diagnosis;

import static io.faultline.report.diagnosis.Story.p;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.observation.CheckpointObserved.StateRestored;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

class NoProgressTest {

    /// A shard rolls back every two seconds, and a fault follows some of the rollbacks.
    private static List<Finding> grave(List<Integer> faultsAfter) {
        var story = Story.of(3);
        for (int i = 0; i < 5; i++) {
            story.at(1000 + 2000 * i, new StateRestored(p(0), 1, Duration.ZERO, Duration.ZERO, 0));
            if (faultsAfter.contains(i)) {
                story.at(1500 + 2000 * i, TraceBuilder.injection(i, "crash", "", List.of(p(0))));
            }
        }
        return story.diagnosed(new NoProgress()).stream()
                .filter(it -> new NoProgress().grave(it).isPresent())
                .toList();
    }

    @Test
    void aLaterFaultDoesNotExplainRollbacksThatNeededNone() {
        assertThat(grave(List.of(4))).hasSize(1);
    }

    @Test
    void rollbacksThatFaultsKeepCausingAreNotGrave() {
        assertThat(grave(List.of(1, 3))).isEmpty();
    }
}
