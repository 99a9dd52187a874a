package io.faultline.benchmark.handwritten;

import static io.faultline.benchmark.handwritten.Network.MILLISECOND;
import static io.faultline.benchmark.handwritten.Network.SECOND;

import java.util.Arrays;

/// The tutorial's Raft with three servers and two clients, under up to 20 crashes, isolations and
/// periods of loss. It checks the same invariants, and linearizability.
public final class Raft {
    static final int SERVERS = 3;
    static final int REFUSED = -1;
    private static final int CLIENTS = 2;
    private static final long CHAOS = 6 * SECOND;

    private final Network network;
    private final RaftServer[] servers = new RaftServer[SERVERS];
    private final RaftServer.Safety safety = new RaftServer.Safety();
    private final RegisterHistory history = new RegisterHistory();

    private Raft(long seed, boolean readsLocally) {
        network = new Network(new EventQueue.Heap(), SERVERS + CLIENTS, seed);
        Arrays.setAll(servers, it -> new RaftServer(it, servers, network, safety, readsLocally));
    }

    /// @param readsLocally whether a leader answers reads without a majority, which is a defect
    public static SeedResult run(long seed, boolean readsLocally) {
        var raft = new Raft(seed, readsLocally);
        Arrays.stream(raft.servers).forEach(RaftServer::start);
        for (int i = 0; i < CLIENTS; i++) {
            raft.new Client(SERVERS + i).pause();
        }
        raft.planFaults();
        raft.network.events.runUntil(CHAOS + 3 * SECOND);
        return new SeedResult(
                raft.network.delivered, raft.safety.holds && raft.history.isLinearizable());
    }

    private void planFaults() {
        var random = network.random;
        for (int i = random.nextInt(20); i >= 0; i--) {
            long length = (long) (CHAOS * Math.pow(0.02, random.nextDouble()) / 2);
            long from = random.nextLong(CHAOS - length);
            int server = random.nextInt(SERVERS);
            switch (random.nextInt(3)) {
                case 0 -> network.crash(server, from, from + length, servers[server]::start);
                case 1 -> network.isolate(server, from, from + length);
                default -> network.lose(random.nextDouble(0.5), from, from + length);
            }
        }
    }

    private final class Client {
        private final int node;
        private int target;
        private int finishedCalls;

        Client(int node) {
            this.node = node;
        }

        void pause() {
            network.events.after(
                    network.random.nextLong(10 * MILLISECOND, 300 * MILLISECOND), this::call);
        }

        private void call() {
            int call = finishedCalls;
            int server = target;
            long start = network.events.now();
            int value = network.random.nextBoolean() ? RaftServer.READ : history.beginWrite(start);
            // The network lets a client reach an isolated server, so that a stale leader can
            // answer.
            network.isIsolated[node] = network.isIsolated[server];
            network.send(
                    node,
                    server,
                    () ->
                            servers[server].request(
                                    value,
                                    result ->
                                            network.send(
                                                    server,
                                                    node,
                                                    () -> finish(call, start, result))));
            network.events.after(200 * MILLISECOND, () -> finish(call, start, REFUSED));
        }

        private void finish(int call, long start, int result) {
            if (call != finishedCalls) {
                return;
            }
            finishedCalls++;
            if (result == REFUSED) {
                target = (target + 1) % SERVERS;
            } else {
                history.complete(result, start, network.events.now());
            }
            pause();
        }
    }
}
