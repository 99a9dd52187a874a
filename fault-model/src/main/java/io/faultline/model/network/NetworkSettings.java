package io.faultline.model.network;

import io.faultline.kernel.random.Distribution;
import io.faultline.model.Bandwidth;
import io.faultline.model.Probability;
import io.faultline.model.Setting;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What messages meet on their way from node to node. Messages of a node to itself take no time and
/// are never lost.
public record NetworkSettings(
        @Setting(
                        value =
                                "the one-way latency between two nodes, unless one is configured"
                                        + " for their regions",
                        byDefault = "0ms")
                Distribution latency,
        @Setting(
                        "a matrix of measured round-trip times between regions; the one-way latency"
                                + " is half the round trip, and a pair given in only one direction"
                                + " applies to both")
                Map<String, Map<String, Duration>> roundTrips,
        @Setting(value = "added to the latency of every message", byDefault = "0ms")
                Distribution jitter,
        @Setting(value = "the probability that a message is lost", byDefault = "0%")
                Probability loss,
        @Setting(
                        value =
                                "the retransmission timeout for a lost message on a reliable"
                                        + " channel, doubled on each attempt; heartbeats are not"
                                        + " retransmitted",
                        byDefault = "200ms")
                Duration retransmit,
        @Setting(
                        "whether the messages from one entity to another arrive in order and at"
                                + " most once; a lost message then breaks the connection; default:"
                                + " false")
                Optional<Boolean> ordered,
        @Setting(
                        "the rate at which a machine of entities sends, and that at which it"
                                + " receives; default: unlimited")
                Optional<Bandwidth> bandwidth,
        @Setting(
                        "the methods whose messages have a separate connection, so that no"
                                + " other message waits behind them; default: none")
                Optional<List<String>> bulk,
        @Setting(
                        "whether an RPC to a stopped entity on a running machine fails at once;"
                                + " default: false, it times out")
                Optional<Boolean> refuses) {

    private static final int MAX_DOUBLINGS = 6;
    private static final Duration LONGEST = Duration.ofDays(100);

    public NetworkSettings {
        if (!retransmit.isPositive() || retransmit.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(
                    "retransmit must be longer than 0, and at most " + LONGEST.toDays() + "d");
        }
    }

    /// How long a message of a reliable channel waits to be sent again which has been lost so often
    /// in a row.
    public Duration waitAfter(int losses) {
        return Duration.ofNanos(
                retransmit.toNanos() << Math.min(Math.max(1, losses) - 1, MAX_DOUBLINGS));
    }

    /// The longest that such a message may have to wait if it was lost again and again for so long.
    public Duration longestWait(Duration span) {
        var lost = Duration.ZERO;
        int losses = 1;
        while (losses <= MAX_DOUBLINGS && lost.plus(waitAfter(losses)).compareTo(span) <= 0) {
            lost = lost.plus(waitAfter(losses));
            losses++;
        }
        return waitAfter(losses);
    }
}
