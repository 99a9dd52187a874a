package io.faultline.model.detector.watch;

import io.faultline.kernel.random.Distribution;
import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;

/// Settings for the votes with which watchers accuse a silent shard of having failed: how long a
/// vote is valid, how often it is repeated, and how it is delivered.
public record Votes(
        @Setting(value = "how long a vote remains valid", byDefault = "30s") Duration valid,
        @Setting(
                        value =
                                "the interval at which a watcher repeats its vote while its opinion"
                                        + " is unchanged",
                        byDefault = "5s")
                Duration every,
        @Setting(
                        value =
                                "whether a vote's age is measured from its arrival (`receiver`) or"
                                        + " from its send time on the watcher's clock (`watcher`)",
                        byDefault = "receiver")
                VoteClock clock,
        @Setting(
                        value =
                                "whether a watcher withdraws its vote when it hears from the shard;"
                                        + " otherwise the vote stands until it expires",
                        byDefault = "true")
                boolean withdrawn,
        @Setting(
                        value =
                                "how long a vote waits for a message to piggyback on, sampled for"
                                        + " each vote",
                        byDefault = "0ms")
                Distribution waits,
        @Setting(
                        value =
                                "whether votes are separate messages (`alone`) or are piggybacked"
                                        + " on probes and responses (`with-questions`)",
                        byDefault = "alone")
                Way way) {

    /// How votes reach the node that counts them.
    public enum Way {
        @Definition("each vote is a separate message")
        ALONE,
        @Definition(
                "the watchers of a `probe` detector count votes themselves, and piggyback their"
                        + " accusations on probes and responses")
        WITH_QUESTIONS
    }

    public Votes {
        Require.positive("every", every);
        Require.positive("valid", valid);
    }

    /// Whether the watchers count the votes, instead of the collector on the coordinator's node.
    public boolean areCountedByWatchers() {
        return way == Way.WITH_QUESTIONS;
    }

    /// Returns how long a vote remains valid, in nanoseconds.
    ///
    /// @param cast the send time, on the watcher's clock
    /// @param now the arrival time, on the receiver's clock
    public long remainingValidityNanos(long cast, long now) {
        return switch (clock) {
            case RECEIVER -> valid.toNanos();
            case WATCHER -> cast + valid.toNanos() - now;
        };
    }

    /// The clock on which a vote's age is measured.
    public enum VoteClock {
        @Definition("age is measured from arrival, on the clock of the node that counts the votes")
        RECEIVER,
        @Definition(
                "age is measured from the time of the vote, on the watcher's clock. With clock"
                        + " skew, votes count for longer or not at all")
        WATCHER
    }
}
