package io.faultline.model.validation;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.random.Poisson;

/// Failures that each cause a random number of others, without end to the supply of what can fail.
@Entity
public class Epidemic {

    private final Poisson secondaryFailures;
    private final int[] failures;

    /// @param secondaryFailures how many failures each one causes on average
    /// @param failures counts them
    Epidemic(double secondaryFailures, int[] failures) {
        this.secondaryFailures = new Poisson(secondaryFailures);
        this.failures = failures;
    }

    /// Something fails.
    public void fail() {
        failures[0]++;
        int others = (int) secondaryFailures.sample(Kronos.random("caused"));
        for (int i = 0; i < others; i++) {
            this.fail();
        }
    }
}
