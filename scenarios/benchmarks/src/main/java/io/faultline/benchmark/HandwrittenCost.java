package io.faultline.benchmark;

import io.faultline.benchmark.handwritten.EventQueue;
import io.faultline.benchmark.handwritten.Gossip;
import io.faultline.benchmark.handwritten.Raft;
import io.faultline.benchmark.handwritten.SeedResult;
import io.faultline.benchmark.handwritten.Shards;

import java.time.Duration;
import java.util.function.LongFunction;

/// Prints the CPU milliseconds and the messages of a warm seed of a hand-written simulator.
public final class HandwrittenCost {
    private static final Duration PERIOD = Duration.ofMillis(1500);

    private HandwrittenCost() {}

    /// @param args the simulator, and its number of nodes
    public static void main(String[] args) {
        int nodes = Integer.parseInt(args[1]);
        LongFunction<SeedResult> simulator =
                switch (args[0]) {
                    case "raft" -> seed -> Raft.run(seed, false);
                    case "gossip" -> seed -> Gossip.run(new EventQueue.Heap(), nodes, seed);
                    case "gossip-ssj" -> seed -> Gossip.run(new EventQueue.Ssj(), nodes, seed);
                    case "shards" -> seed -> Shards.run(new EventQueue.Heap(), nodes, seed);
                    default -> throw new IllegalArgumentException("unknown simulator " + args[0]);
                };
        measure(simulator);
        System.out.println(measure(simulator));
    }

    private static String measure(LongFunction<SeedResult> simulator) {
        var start = cpuTime();
        long deadline = System.nanoTime() + PERIOD.toNanos();
        long seeds = 0;
        long messages = 0;
        while (System.nanoTime() < deadline) {
            var result = simulator.apply(++seeds);
            if (!result.held()) {
                throw new IllegalStateException("seed " + seeds + " does not hold");
            }
            messages += result.messages();
        }
        return cpuTime().minus(start).toNanos() / 1e6 / seeds + " " + messages / seeds;
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}
