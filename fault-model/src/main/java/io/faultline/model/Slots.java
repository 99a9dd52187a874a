package io.faultline.model;

import io.faultline.kernel.random.RandomStream;

import java.time.Duration;

/// As many times the wait as one of the numbers 1 to `slots`, each as likely as the others (slotted
/// backoff, as in ALOHA and Ethernet).
@Definition("the configured delay multiplied by a random integer from 1 to `slots`")
public record Slots(@Setting("the number of slots") int slots) implements Jitter {

    public Slots {
        Require.atLeast(1, "slots", slots);
    }

    @Override
    public Duration vary(Duration base, RandomStream random) {
        return base.multipliedBy(1 + random.nextInt(slots));
    }

    @Override
    public Duration longest(Duration base) {
        return base.multipliedBy(slots);
    }
}
