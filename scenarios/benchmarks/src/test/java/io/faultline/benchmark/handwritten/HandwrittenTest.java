package io.faultline.benchmark.handwritten;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

/// The hand-written simulators do the work of the examples, and so are a fair bound.
class HandwrittenTest {
    @Test
    void raftHoldsUnlessItReadsLocally() {
        assertThat(LongStream.range(0, 500).mapToObj(it -> Raft.run(it, false)))
                .allMatch(SeedResult::held);
        assertThat(LongStream.range(0, 500).mapToObj(it -> Raft.run(it, true)))
                .anyMatch(it -> !it.held());
    }

    @Test
    void gossipIsTheSameOnBothEventQueues() {
        var result = Gossip.run(new EventQueue.Heap(), 1_000, 1);

        assertThat(result.held()).isTrue();
        assertThat(Gossip.run(new EventQueue.Ssj(), 1_000, 1)).isEqualTo(result);
    }

    @Test
    void shardsRecover() {
        assertThat(Shards.run(new EventQueue.Heap(), 100, 1).held()).isTrue();
    }
}
