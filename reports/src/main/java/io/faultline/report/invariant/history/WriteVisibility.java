package io.faultline.report.invariant.history;

import io.faultline.model.history.Listing;
import io.faultline.model.history.Operation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// When the acknowledged writes of one client became visible in its list, or in the copy of that. A
/// write is visible once a server has returned it, and no replica of that server lacks it.
///
/// @param writes in order of acknowledgement; the first is that of the warm-up
/// @param listTimes when the lists during the load were answered, in order; empty if the client did
///   not know that its writes are deferred

public record WriteVisibility(
        String client, boolean isCopy, List<Write> writes, List<Long> listTimes) {

    static final long NEVER = Long.MAX_VALUE;

    /// Without a watch there is no baseline, and a replica may lag by this much by design.
    private static final long USUAL_LAG_NANOS = Duration.ofSeconds(10).toNanos();

    /// A server that lacks a write is asked much more often than this.
    private static final long MAX_SILENCE_NANOS = Duration.ofSeconds(10).toNanos();

    /// Lists bound the time at which a write became visible from both sides.
    ///
    /// @param missedAt when the last list that lacked it was sent, or else when it was acknowledged
    /// @param seenAt when the first list that had it was answered
    public record Write(ClientCall call, long acknowledgedAt, long missedAt, long seenAt) {

        public boolean isSeen() {
            return seenAt != NEVER;
        }

        /// For how long it was certainly missing.
        public long minDelayNanos() {
            return missedAt - acknowledgedAt;
        }

        /// How long the client had to wait for it, or has waited so far.
        public long delayNanos() {
            return isSeen() ? Math.max(0, seenAt - acknowledgedAt) : minDelayNanos();
        }
    }

    /// Those of a client whose writes were watched during the load, or were seen to arrive late.
    public static List<WriteVisibility> of(String client, ClientHistory history, long endNanos) {
        var answered =
                history.timedCalls(endNanos).stream()
                        .filter(it -> it.isSuccess() && it.client().equals(client))
                        .toList();
        var all = new ArrayList<WriteVisibility>();
        for (boolean isCopy : List.of(false, true)) {
            var lists = new ArrayList<>(history.requests().listings());
            lists.removeIf(it -> !it.client().equals(client) || it.isCopy() != isCopy);
            var listTimes = lists.stream().map(Listing::answeredNanos).toList();
            for (var it : answered) {
                if (it.call().kind() == (isCopy ? Operation.SCAN : Operation.LIST)) {
                    var ids = it.call().listedItems();
                    // The final reads name a copy as its server, followed by a path.
                    var server = it.call().call().values().getFirst().split("/", 2)[0];
                    lists.add(
                            new Listing(client, isCopy, server, it.fromNanos(), it.toNanos(), ids));
                }
            }

            var writes =
                    lists.isEmpty()
                            ? List.<Write>of()
                            : writesIn(answered, lists, !listTimes.isEmpty());
            if (writes.stream()
                    .anyMatch(
                            it -> !listTimes.isEmpty() || it.isSeen() && it.minDelayNanos() > 0)) {
                all.add(new WriteVisibility(client, isCopy, writes, listTimes));
            }
        }
        return all;
    }

    private static List<Write> writesIn(
            List<TimedCall> answered, List<Listing> lists, boolean isWatched) {
        var anywhere = new ServerLists(lists);

        var servers =
                lists.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Listing::server, TreeMap::new, Collectors.toList()))
                        .values()
                        .stream()
                        .map(ServerLists::new)
                        .toList();
        var writes =
                answered.stream()
                        .filter(it -> it.call().kind() == Operation.ADD)
                        .map(it -> anywhere.find(it.call(), it.toNanos()))
                        .map(it -> isWatched || !it.isSeen() ? it : onFirstServer(servers, it))
                        .sorted(Comparator.comparingLong(Write::acknowledgedAt))
                        .collect(Collectors.toCollection(ArrayList::new));
        for (var server : servers) {
            if (servers.stream().anyMatch(server::isReplicaOf)
                    && (isWatched || lagsFarBehind(server, writes))) {
                boolean isGone =
                        anywhere.lastAnswerNanos() - server.lastAnswerNanos() > MAX_SILENCE_NANOS;
                writes.replaceAll(it -> awaitedOn(server, isGone, it));
            }
        }
        if (isWatched) {
            // A watch that begins during the load follows writes that were not deferred.
            var first = lists.getFirst();
            for (int i = 1; i < writes.size(); i++) {
                var it = writes.get(i);
                if (it.acknowledgedAt() < first.sentNanos()
                        && it.seenAt() <= first.answeredNanos()) {
                    writes.set(
                            i,
                            new Write(
                                    it.call(),
                                    it.acknowledgedAt(),
                                    it.missedAt(),
                                    it.acknowledgedAt()));
                }
            }
        }
        return writes;
    }

    /// The final reads ask one server after the other. A write is not late because another shard
    /// was asked first.
    private static Write onFirstServer(List<ServerLists> servers, Write write) {
        return servers.stream()
                .map(it -> it.find(write.call(), write.acknowledgedAt()))
                .min(Comparator.comparingLong(Write::seenAt))
                .orElseThrow();
    }

    private static boolean lagsFarBehind(ServerLists replica, List<Write> writes) {
        return writes.stream()
                .map(it -> replica.find(it.call(), it.acknowledgedAt()))
                .anyMatch(it -> it.isSeen() && it.minDelayNanos() > USUAL_LAG_NANOS);
    }

    /// A write is later if a replica lacked it after it had been seen elsewhere.
    ///
    /// @param isGone whether the replica has stopped answering, so that nobody waits for it
    private static Write awaitedOn(ServerLists replica, boolean isGone, Write write) {
        var there = replica.find(write.call(), write.acknowledgedAt());
        if (there.missedAt() <= write.seenAt()) {
            return write;
        }
        return isGone && !there.isSeen()
                ? new Write(
                        write.call(),
                        write.acknowledgedAt(),
                        there.missedAt(),
                        replica.lastAnswerNanos())
                : there;
    }

    public boolean isWatched() {
        return !listTimes.isEmpty();
    }

    /// The writes after the warm-up, whose own write also waits for the workers to start.
    public List<Write> load() {
        return writes.subList(1, writes.size());
    }

    /// When the watched load ends.
    public long loadEndNanos() {
        return Math.min(writes.getLast().acknowledgedAt(), listTimes.getLast());
    }

    /// How many acknowledged writes had not been seen at a time.
    public int backlogAt(long time) {
        return (int)
                writes.stream()
                        .filter(it -> it.acknowledgedAt() <= time && time < it.seenAt())
                        .count();
    }
}
