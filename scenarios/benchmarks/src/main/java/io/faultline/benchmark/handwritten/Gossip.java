package io.faultline.benchmark.handwritten;

import static io.faultline.benchmark.handwritten.Network.SECOND;

import java.util.Arrays;

/// The gossip example, with its crash of a tenth and its isolation of a minority.
public final class Gossip {
    private final Network network;
    private final int[] versions;

    private Gossip(EventQueue events, int members, long seed) {
        network = new Network(events, members, seed);
        versions = new int[members];
    }

    public static SeedResult run(EventQueue events, int members, long seed) {
        var gossip = new Gossip(events, members, seed);
        var network = gossip.network;
        for (int i = 0; i < members; i++) {
            int member = i;
            gossip.start(member);
            if (network.random.nextInt(10) == 0) {
                network.crash(member, 2 * SECOND, 8 * SECOND, () -> gossip.start(member));
            }
            if (network.random.nextInt(100) < 49) {
                network.isolate(member, 4 * SECOND, 10 * SECOND);
            }
        }
        events.runUntil(30 * SECOND);
        return new SeedResult(
                network.delivered,
                Arrays.stream(gossip.versions).allMatch(it -> it == members - 1));
    }

    private void start(int member) {
        versions[member] = member;
        network.after(member, SECOND + network.random.nextLong(SECOND), () -> round(member));
    }

    private void round(int member) {
        int peer = network.random.nextInt(versions.length - 1);
        push(member, peer < member ? peer : peer + 1);
        network.after(member, SECOND, () -> round(member));
    }

    private void push(int from, int to) {
        int theirs = versions[from];
        network.send(
                from,
                to,
                () -> {
                    if (theirs < versions[to]) {
                        push(to, from);
                    }
                    versions[to] = Math.max(versions[to], theirs);
                });
    }
}
