package io.faultline.model.detector;

import io.faultline.kernel.random.RandomStream;
import io.faultline.model.Definition;
import io.faultline.model.Probability;
import io.faultline.model.Setting;

/// The "coin" rule for stopping gossip: after each message, a member stops forwarding an update
/// with a fixed probability.
///
/// Source: Demers et al., _Epidemic algorithms for replicated database maintenance_, PODC 1987.
@Definition(
        "the member forwards an update until a random coin toss, made after each message, stops it")
public record Coin(
        @Setting(
                        value = "the probability that a member stops forwarding an update",
                        byDefault = "25%")
                Probability loss)
        implements Interest {

    @Override
    public boolean shouldRetransmit(int told, int members, RandomStream random) {
        return !random.nextBoolean(loss.value());
    }
}
