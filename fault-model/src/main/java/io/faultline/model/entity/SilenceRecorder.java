package io.faultline.model.entity;

import io.faultline.model.cluster.Hardware;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Records how long live entities are silent towards those that hold beliefs about them, and finds
/// out why. No entity can read it.
final class SilenceRecorder {
    /// Work or a network delay explains a silence if it lasts for this fraction of it.
    private static final int EXPLAINING_FRACTION = 4;

    /// A peer that is rarely heard directly, as in gossip, is judged by the end of its silence.
    private static final long MAX_SILENCE_NANOS = Duration.ofSeconds(10).toNanos();

    private static final long LONG_WORK_NANOS = Duration.ofMillis(500).toNanos();

    /// The longest work of each periodic step before the first declared failure; never iterated.
    private final Map<String, Long> usualWork = new HashMap<>();

    private final Map<String, Gaps> gapsByGroup = new TreeMap<>();
    private final SortedSet<Long> timeouts = new TreeSet<>();
    private final SortedSet<Integer> quorums = new TreeSet<>();
    private boolean hasDeclaredFailure;
    private long longestDelay;

    private static final class Gaps {
        long[] nanos = new long[16];
        int count;
    }

    void noteWork(String step, long nanos) {
        if (!hasDeclaredFailure) {
            usualWork.merge(step, nanos, Math::max);
        }
    }

    boolean isUsual(String step, long nanos) {
        return 2 * usualWork.getOrDefault(step, 0L) >= nanos;
    }

    void noteDelay(long nanos) {
        longestDelay = Math.max(longestDelay, nanos);
    }

    void noteGap(EntityHost peer, long nanos) {
        var gaps = gapsByGroup.computeIfAbsent(peer.group().name(), _ -> new Gaps());
        if (gaps.count == gaps.nanos.length) {
            gaps.nanos = Arrays.copyOf(gaps.nanos, 2 * gaps.count);
        }
        gaps.nanos[gaps.count++] = nanos;
    }

    void noteQuorum(int size) {
        quorums.add(size);
    }

    void noteTimeout(Duration timeout) {
        timeouts.add(timeout.toNanos());
    }

    /// The truth about a peer that is being declared failed.
    ///
    /// @param isOverdue whether the peer has been silent for much longer than usual
    /// @param undelivered the messages between the two that are lost or on their way; empty if the
    ///   believer may hear of the peer through others
    Silence explain(
            EntityHost believer,
            EntityHost peer,
            long lastHeard,
            boolean isOverdue,
            OptionalInt undelivered) {
        hasDeclaredFailure = true;
        long now = peer.deployment().now();
        long since = Math.max(lastHeard, now - MAX_SILENCE_NANOS);
        long enough = (now - since) / EXPLAINING_FRACTION;
        var work =
                Stream.of(peer, believer)
                        .flatMap(host ->
                                host
                                        .incarnation()
                                        .flatMap(it ->
                                                it.loop()
                                                        .busyPeriods()
                                                        .since(
                                                                since,
                                                                Math.min(enough, LONG_WORK_NANOS),
                                                                host))
                                        .stream())
                        .findFirst();
        boolean isMissing =
                undelivered.isPresent() ? undelivered.getAsInt() > 0 : peer.lastLoss() >= since;
        // Without an unusual silence, a declaration rests on other traffic, such as a barrier.
        boolean isLossy = !isOverdue && peer.hasLostSince(believer, now - MAX_SILENCE_NANOS);
        return new Silence(
                since,
                work,
                isMissing || isLossy || longestDelay > enough,
                undelivered.isPresent(),
                undelivered.orElse(0) > 0 && peer.current() != null
                        ? jamBetween(
                                peer.host().hardware(),
                                believer.host().hardware(),
                                since + (now - since) / 2)
                        : Optional.empty());
    }

    /// @param latestStart from when on the port must have been busy
    private static Optional<Silence.Jam> jamBetween(Hardware from, Hardware to, long latestStart) {
        if (from == null || from.outgoing() == null || from.equals(to)) {
            return Optional.empty();
        }
        return Stream.concat(
                        from
                                .outgoing()
                                .congestion()
                                .map(it -> new Silence.Jam(from.toString(), true, it))
                                .stream(),
                        to
                                .incoming()
                                .congestion()
                                .map(it -> new Silence.Jam(to.toString(), false, it))
                                .stream())
                .filter(it -> it.congestion().since() <= latestStart)
                .findFirst();
    }

    HeartbeatGaps gaps() {
        var byGroup = new TreeMap<String, long[]>();
        gapsByGroup.forEach(
                (group, gaps) -> byGroup.put(group, Arrays.copyOf(gaps.nanos, gaps.count)));
        return new HeartbeatGaps(
                byGroup,
                timeouts.size() == 1 ? OptionalLong.of(timeouts.first()) : OptionalLong.empty(),
                quorums.size() == 1 ? OptionalInt.of(quorums.first()) : OptionalInt.empty());
    }
}
