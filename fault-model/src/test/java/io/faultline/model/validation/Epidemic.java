package io.faultline.model.validation;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.random.Poisson;

/// Failures that each cause a random number of others, without end to the supply of what can fail.
@Entity
public class Epidemic {

    private final Poisson secondaryFailures;
    private final int[] sharedFailureCounter;

    /// @param secondaryFailures how many failures each one causes on average
    /// @param sharedFailureCounter counts them
    Epidemic(double secondaryFailures, int[] sharedFailureCounter) {
        this.secondaryFailures = new Poisson(secondaryFailures);
        this.sharedFailureCounter = sharedFailureCounter;
    }

    /// Something fails.
    public void fail() {
        sharedFailureCounter[0]++;
        int others = (int) secondaryFailures.sample(Kronos.random("caused"));
        for (int i = 0; i < others; i++) {
            this.fail();
        }
    }
}
