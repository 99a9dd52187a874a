package io.faultline.benchmark.handwritten;

import static io.faultline.benchmark.handwritten.Network.MILLISECOND;
import static io.faultline.benchmark.handwritten.Network.SECOND;

import java.util.BitSet;

/// The shards example with its default settings: heartbeats, a barrier round each second, and the
/// recovery of the tenth that crashes.
public final class Shards {
    private static final long HEARTBEAT = 250 * MILLISECOND;
    private static final long TIMEOUT = SECOND;
    private static final long WORK = 300 * MILLISECOND;

    private final Network network;
    private final int controller;
    private final long[] lastHeard;
    private final long[] busyUntil;
    private final BitSet failed = new BitSet();
    private final BitSet spare = new BitSet();
    private long round;
    private int missing;
    private long lastCompleteRound;
    private boolean hasLostQuorum;

    private Shards(EventQueue events, int shards, long seed) {
        network = new Network(events, shards + 1, seed);
        controller = shards;
        lastHeard = new long[shards];
        busyUntil = new long[shards];
        spare.set(0, shards);
    }

    public static SeedResult run(EventQueue events, int shards, long seed) {
        var system = new Shards(events, shards, seed);
        for (int i = 0; i < shards; i++) {
            int shard = i;
            system.start(shard);
            system.watch(shard);
            if (system.network.random.nextInt(10) == 0) {
                system.network.crash(shard, 6 * SECOND, 9 * SECOND, () -> system.start(shard));
            }
        }
        events.after(SECOND, system::write);
        events.runUntil(40 * SECOND);
        return new SeedResult(
                system.network.delivered,
                !system.hasLostQuorum
                        && system.failed.isEmpty()
                        && system.lastCompleteRound >= system.round - 1);
    }

    private long now() {
        return network.events.now();
    }

    private void whenFree(int shard, Runnable action) {
        if (busyUntil[shard] <= now()) {
            action.run();
        } else {
            network.after(shard, busyUntil[shard] - now(), action);
        }
    }

    private void start(int shard) {
        network.after(
                shard,
                HEARTBEAT,
                () -> {
                    start(shard);
                    whenFree(
                            shard,
                            () -> network.send(shard, controller, () -> lastHeard[shard] = now()));
                });
    }

    private void watch(int shard) {
        long left = lastHeard[shard] + TIMEOUT - now();
        if (left > 0) {
            network.events.after(left, () -> watch(shard));
            return;
        }
        failed.set(shard);
        spare.clear(shard);
        hasLostQuorum |= 2 * failed.cardinality() >= controller;
        int heir = spare.length() - 1;
        if (heir >= 0) {
            spare.clear(heir);
            network.send(controller, heir, () -> busyUntil[heir] = now() + WORK);
        }
        network.events.after(SECOND, () -> reload(shard));
    }

    private void reload(int shard) {
        network.send(
                controller,
                shard,
                () -> {
                    busyUntil[shard] = now() + WORK;
                    whenFree(
                            shard,
                            () ->
                                    network.send(
                                            shard,
                                            controller,
                                            () -> {
                                                failed.clear(shard);
                                                lastHeard[shard] = now();
                                                watch(shard);
                                            }));
                });
        network.events.after(
                2 * SECOND,
                () -> {
                    if (failed.get(shard)) {
                        reload(shard);
                    }
                });
    }

    private void write() {
        long number = ++round;
        missing = controller - failed.cardinality();
        for (int i = failed.nextClearBit(0); i < controller; i = failed.nextClearBit(i + 1)) {
            int shard = i;
            network.send(
                    controller,
                    shard,
                    () ->
                            whenFree(
                                    shard,
                                    () -> network.send(shard, controller, () -> arrive(number))));
        }
        network.events.after(SECOND, this::write);
    }

    private void arrive(long number) {
        if (number == round && --missing == 0) {
            lastCompleteRound = number;
        }
    }
}
