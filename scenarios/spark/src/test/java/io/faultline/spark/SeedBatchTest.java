package io.faultline.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.campaign.Task;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

class SeedBatchTest {

    @Test
    void aScenarioIsSentOnceForAllOfItsSeeds() {
        var tasks = Stream.concat(tasks(0, 1000), tasks(1, 7)).toList();
        var batches = SeedBatch.of(tasks);
        assertThat(batches).hasSize(2);
        assertThat(batches.getFirst().task()).containsOnlyOnce("name: lossy");
        assertThat(batches.stream().flatMap(SeedBatch::tasks))
                .containsExactlyInAnyOrderElementsOf(tasks);
    }

    private static Stream<Task> tasks(int cell, int count) {
        var places = List.of("own.jar");
        return LongStream.range(0, count)
                .mapToObj(seed ->
                        new Task(cell, "name: lossy", places, "run lossy", seed, seed % 20 == 0));
    }
}
