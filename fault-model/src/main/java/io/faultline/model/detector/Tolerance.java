package io.faultline.model.detector;

/// The timeout rule of a heartbeat failure detector: how long a monitored process (in the model, a
/// shard) may send no heartbeat before its watcher suspects it, and before it is declared failed.
/// The rule may adapt to the heartbeats that it sees.
///
/// It is independent of actors and the network. All times are nanoseconds on the watcher's clock.
public interface Tolerance {

    /// Starts or restarts monitoring, and discards what was learnt before.
    default void begin(long now) {}

    /// Records a sign of life without a sequence number.
    default void heard(long now) {}

    /// Records a numbered heartbeat.
    ///
    /// @param number its sequence number, which counts the shard's heartbeat periods
    /// @param due its scheduled sending time, on the shard's clock
    default void heard(long now, long number, long due) {
        heard(now);
    }

    /// Records that the shard was probed, or has refused a probe.
    ///
    /// @param silence the time since its last sign of life
    /// @param left the remaining time until it is suspected
    default void asked(long silence, long left) {}

    /// The silence since the last sign of life after which the shard is suspected; 0 or less if it
    /// is suspected despite that sign.
    long suspicion();

    /// The silence after which the shard is declared failed; at least [#suspicion()].
    long failure();

    /// Whether the rule is stateful. A stateless one is shared by all shards.
    default boolean isLearning() {
        return true;
    }

    /// Classifies a silence of this length.
    default Finding judge(long silence) {
        if (silence >= failure()) {
            return Finding.CONFIRM;
        }
        return silence >= suspicion() ? Finding.SUSPECT : Finding.ALIVE;
    }
}
