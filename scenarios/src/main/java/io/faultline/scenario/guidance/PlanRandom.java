package io.faultline.scenario.guidance;

import io.faultline.kernel.random.RandomStream;

import java.util.List;
import java.util.function.ToDoubleFunction;

/// Sampling helpers (uniform, log-uniform, weighted choice) over the seeded random stream from
/// which a guided search generates one fault plan.
record PlanRandom(RandomStream random) {

    boolean trueWithProbability(double probability) {
        return random.nextBoolean(probability);
    }

    double uniform(double low, double high) {
        return low + (high - low) * random.nextUniform();
    }

    /// Each order of magnitude is equally likely.
    double logUniform(double low, double high) {
        return low * StrictMath.pow(high / low, random.nextUniform());
    }

    <T> T chooseUniformly(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }

    <T> T chooseWeighted(List<T> items, ToDoubleFunction<T> weight) {
        var weights = items.stream().mapToDouble(weight).toArray();
        double total = 0;
        for (double each : weights) {
            total += each;
        }
        double left = uniform(0, total);
        for (int i = 0; i < weights.length; i++) {
            left -= weights[i];
            if (left < 0) {
                return items.get(i);
            }
        }
        return items.getLast();
    }
}
