package io.faultline.kernel.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Simulation;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.process.Resource;
import io.faultline.kernel.process.Tally;
import io.faultline.kernel.random.Exponential;

import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicInteger;

/// What many runs of a model say.
class ExperimentTest {

    private static final double SECOND = 1e9;

    /// A queue with exponential gaps and services, of which 200 customers make use.
    @Entity
    static class Shop {
        private final Exponential interarrivalTime = new Exponential(SECOND);
        private final Exponential serviceTime;
        private final Resource clerk = new Resource("clerk", 1);
        private final Tally sojournTimes = new Tally();

        Shop(double serviceTime) {
            this.serviceTime = new Exponential(serviceTime * SECOND);
        }

        public void open(int customers) {
            this.visit();
            Kronos.sleep(interarrivalTime.sampleNanos(Kronos.random("gaps")));
            if (customers > 1) {
                this.open(customers - 1);
            }
        }

        public void visit() {
            long arrival = Kronos.currentTime();
            clerk.acquire();
            Kronos.blockingSleep(serviceTime.sampleNanos(Kronos.random("services")));
            clerk.release();
            sojournTimes.add((Kronos.currentTime() - arrival) / SECOND);
        }
    }

    private static double meanSojournTime(long seed, double service) {
        var simulation = new Simulation(seed);
        var shop = new Shop[1];
        simulation.within(() -> {
            shop[0] = new Shop(service);
            shop[0].open(200);
        });
        simulation.run();
        return shop[0].sojournTimes.mean();
    }

    @Test
    void aLongerExperimentStartsWithTheSameSeeds() {
        var few = Experiment.run(3, 42, seed -> seed);
        assertThat(Experiment.run(9, 42, seed -> seed)).startsWith(few.toArray(Long[]::new));
        assertThat(Experiment.run(3, 43, seed -> seed)).doesNotContainAnyElementsOf(few);
    }

    @Test
    void runsContinueUntilTheConfidenceIntervalIsNarrowEnough() {
        var runs = new AtomicInteger();
        var stays =
                Experiment.seriesWithin(
                        0.05,
                        0.95,
                        10_000,
                        1,
                        seed -> {
                            runs.incrementAndGet();
                            return meanSojournTime(seed, 0.5);
                        });
        var mean = stays.mean(0.95);
        assertThat(mean.halfWidth()).isLessThanOrEqualTo(0.05 * mean.value());
        assertThat(stays.size()).isEqualTo(runs.get()).isBetween(11, 200);
        assertThat(stays.values())
                .isEqualTo(Experiment.series(runs.get(), 1, s -> meanSojournTime(s, 0.5)).values());
        assertThat(Experiment.seriesWithin(0.001, 0.95, 12, 1, s -> meanSojournTime(s, 0.5)).size())
                .isEqualTo(12);
    }

    /// Twenty runs tell a clerk who is two percent faster from the other if both have the same
    /// customers, and do not if each has its own.
    @Test
    void pairedSeedsRevealADifferenceThatIndependentSeedsMiss() {
        var slow = Experiment.series(20, 1, seed -> meanSojournTime(seed, 0.50));
        var fast = Experiment.series(20, 1, seed -> meanSojournTime(seed, 0.49));
        var others = Experiment.series(20, 2, seed -> meanSojournTime(seed, 0.49));
        assertThat(slow.minus(fast).mean(0.95).low()).isPositive();
        assertThat(slow.minus(others).mean(0.95).contains(0)).isTrue();
    }
}
