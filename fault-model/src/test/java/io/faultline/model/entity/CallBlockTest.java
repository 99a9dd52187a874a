package io.faultline.model.entity;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CallBlockTest {
    private static final long SECOND = 1_000_000_000;

    private final CallBlock block = new CallBlock();

    @Test
    void neighboursKeepSeparateCountsForEachMethodAndSecond() {
        for (long second = 0; second < 100; second++) {
            block.add(1, "beat", second * SECOND);
            if (second % 10 == 0) {
                block.add(2, "beat", second * SECOND + 1);
                block.add(2, "vote", second * SECOND + 2);
            }
        }

        assertThat(block.of(1).get("beat").between(5 * SECOND, 25 * SECOND)).isEqualTo(20);
        assertThat(block.of(2).get("beat").between(5 * SECOND, 25 * SECOND)).isEqualTo(2);
        assertThat(block.of(2).get("vote").between(0, 200 * SECOND)).isEqualTo(10);
    }

    @Test
    void aHostHasOnlyTheMethodsThatItHasCalled() {
        block.add(1, "beat", 0);
        block.add(2, "vote", 0);

        assertThat(block.of(1)).containsOnlyKeys("beat");
        assertThat(block.of(3)).isEmpty();
    }
}
