package io.faultline.model.entity;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.random.RandomStreams;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HashMap;

class PeerMapTest {

    @ParameterizedTest(name = "positions {0} apart")
    @ValueSource(ints = {1, 7, 1024})
    void hasTheLastValueOfEachPositionThatWasNotRemoved(int distance) {
        var random = new RandomStreams(1).stream("positions");
        var map = new PeerMap<Integer>();
        var expected = new HashMap<Integer, Integer>();
        for (int i = 0; i < 3_000; i++) {
            int position = distance * random.nextInt(500);
            assertThat(map.get(position)).isEqualTo(expected.get(position));
            if (random.nextBoolean(0.3)) {
                map.put(position, null);
                expected.remove(position);
            } else {
                map.put(position, i);
                expected.put(position, i);
            }
        }
        assertThat(map.values()).containsExactlyInAnyOrderElementsOf(expected.values());
    }
}
