package io.faultline.benchmark.handwritten;

import static io.faultline.benchmark.handwritten.Network.MILLISECOND;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/// A server of [Raft]. Its term, vote and log are durable at once.
final class RaftServer {
    /// In place of a value to write.
    static final int READ = -1;

    private static final long TIMEOUT = 150 * MILLISECOND;
    private static final int NOBODY = -1;

    private final int index;
    private final RaftServer[] servers;
    private final Network network;
    private final Safety safety;
    private final boolean readsLocally;
    private final List<Entry> log = new ArrayList<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private final int[] next = new int[Raft.SERVERS];
    private final int[] matched = new int[Raft.SERVERS];
    private Role role;
    private int term;
    private int votedFor = NOBODY;
    private int votes;
    private int committed;
    private int timer;

    private enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    private record Entry(int term, int value) {}

    private record Waiter(int size, IntConsumer reply) {}

    /// One leader in each term, who has all that earlier leaders have committed.
    static final class Safety {
        boolean holds = true;
        private final Map<Integer, Commit> byTerm = new HashMap<>();

        private record Commit(int leader, int term, int size, int lastTerm) {}

        void check(RaftServer server) {
            if (server.role != Role.LEADER) {
                return;
            }
            var before =
                    byTerm.put(
                            server.term,
                            new Commit(
                                    server.index,
                                    server.term,
                                    server.committed,
                                    server.termAt(server.committed)));
            holds &= before == null || before.leader == server.index;
            for (var it : byTerm.values()) {
                holds &=
                        it.term >= server.term
                                || it.size <= server.log.size()
                                        && server.termAt(it.size) == it.lastTerm;
            }
        }
    }

    RaftServer(
            int index, RaftServer[] servers, Network network, Safety safety, boolean readsLocally) {
        this.index = index;
        this.servers = servers;
        this.network = network;
        this.safety = safety;
        this.readsLocally = readsLocally;
    }

    void start() {
        role = Role.FOLLOWER;
        committed = 0;
        waiters.clear();
        resetTimer();
    }

    private void send(int to, Consumer<RaftServer> message) {
        network.send(
                index,
                to,
                () -> {
                    message.accept(servers[to]);
                    safety.check(servers[to]);
                });
    }

    private void resetTimer() {
        int number = ++timer;
        long delay =
                role == Role.LEADER ? TIMEOUT / 2 : network.random.nextLong(TIMEOUT, 2 * TIMEOUT);
        network.after(
                index,
                delay,
                () -> {
                    if (number == timer) {
                        if (role == Role.LEADER) {
                            heartbeat();
                        } else {
                            campaign();
                        }
                        safety.check(this);
                    }
                });
    }

    private void campaign() {
        role = Role.CANDIDATE;
        votedFor = index;
        votes = 1;
        int inTerm = ++term;
        int size = log.size();
        int lastTerm = termAt(size);
        resetTimer();
        for (int i = 1; i < servers.length; i++) {
            send((index + i) % servers.length, it -> it.requestVote(index, inTerm, size, lastTerm));
        }
    }

    private void requestVote(int candidate, int inTerm, int size, int lastTerm) {
        adopt(inTerm);
        int own = termAt(log.size());
        boolean isUpToDate = lastTerm > own || lastTerm == own && size >= log.size();
        if (inTerm == term && isUpToDate && votedFor == NOBODY) {
            votedFor = candidate;
            resetTimer();
            send(candidate, it -> it.countVote(inTerm));
        }
    }

    private void countVote(int inTerm) {
        if (inTerm == term && role == Role.CANDIDATE && ++votes > servers.length / 2) {
            role = Role.LEADER;
            Arrays.fill(next, log.size());
            Arrays.fill(matched, 0);
            propose(valueAt(log.size()));
        }
    }

    private void adopt(int newTerm) {
        if (newTerm > term) {
            boolean wasLeader = role == Role.LEADER;
            role = Role.FOLLOWER;
            term = newTerm;
            votedFor = NOBODY;
            waiters.clear();
            if (wasLeader) {
                resetTimer();
            }
        }
    }

    void request(int value, IntConsumer reply) {
        if (role != Role.LEADER) {
            reply.accept(Raft.REFUSED);
        } else if (value == READ && readsLocally && termAt(committed) == term) {
            reply.accept(valueAt(committed));
        } else {
            propose(value == READ ? valueAt(log.size()) : value);
            waiters.add(new Waiter(log.size(), reply));
        }
        safety.check(this);
    }

    private void propose(int value) {
        log.add(new Entry(term, value));
        heartbeat();
    }

    private void heartbeat() {
        for (int i = 1; i < servers.length; i++) {
            replicate((index + i) % servers.length);
        }
        resetTimer();
    }

    private void replicate(int peer) {
        int inTerm = term;
        int at = next[peer];
        int previousTerm = termAt(at);
        var entry = at < log.size() ? log.get(at) : null;
        int commit = committed;
        send(peer, it -> it.append(index, inTerm, at, previousTerm, entry, commit));
    }

    private void append(int leader, int inTerm, int at, int previousTerm, Entry entry, int commit) {
        adopt(inTerm);
        if (inTerm == term) {
            role = Role.FOLLOWER;
            resetTimer();
        }
        int ownTerm = term;
        boolean fits = inTerm == term && at <= log.size() && termAt(at) == previousTerm;
        int size = fits ? at + (entry == null ? 0 : 1) : Math.clamp(at - 1, 0, log.size());
        if (fits) {
            if (entry != null && (at == log.size() || log.get(at).term != entry.term)) {
                log.subList(at, log.size()).clear();
                log.add(entry);
            }
            committed = Math.max(committed, Math.min(commit, size));
        }
        send(leader, it -> it.acknowledge(index, ownTerm, fits, size));
    }

    private void acknowledge(int peer, int inTerm, boolean fits, int size) {
        adopt(inTerm);
        boolean isNews = fits ? size > matched[peer] : matched[peer] <= size && size < next[peer];
        if (role != Role.LEADER || inTerm != term || !isNews) {
            return;
        }
        next[peer] = size;
        if (fits) {
            matched[peer] = size;
            commit();
        }
        if (size < log.size()) {
            replicate(peer);
        }
    }

    private void commit() {
        matched[index] = log.size();
        var sizes = matched.clone();
        Arrays.sort(sizes);
        int onMajority = sizes[(sizes.length - 1) / 2];
        if (termAt(onMajority) == term) {
            committed = Math.max(committed, onMajority);
        }
        while (!waiters.isEmpty() && waiters.getFirst().size <= committed) {
            var waiter = waiters.removeFirst();
            waiter.reply.accept(valueAt(waiter.size));
        }
    }

    private int termAt(int size) {
        return size == 0 ? 0 : log.get(size - 1).term;
    }

    private int valueAt(int size) {
        return size == 0 ? 0 : log.get(size - 1).value;
    }
}
