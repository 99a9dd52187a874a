package io.faultline.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.scenario.client.LoadProfile.Step;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/// The idle periods and bursts that seeds generate.
class LoadProfileTest {

    private static List<LoadProfile> profiles(long millis) {
        return LongStream.range(0, 200)
                .mapToObj(seed -> LoadProfile.of(seed, Duration.ofMillis(millis)))
                .toList();
    }

    private static long length(Step step) {
        return step.to() - step.from();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 500, 60_000})
    void everyProfileCoversChaosAtTheConfiguredMeanRate(long millis) {
        for (var profile : profiles(millis)) {
            var steps = profile.steps();
            assertThat(steps.stream().mapToLong(LoadProfileTest::length).sum()).isEqualTo(millis);
            assertThat(steps.stream().mapToDouble(it -> it.rate() * length(it)).sum())
                    .isCloseTo(millis, within(1e-6));
        }
    }

    @Test
    void someSeedsAreSteadySomeIdleAndSomeBursty() {
        var profiles = profiles(60_000);
        assertThat(profiles).filteredOn(it -> it.steps().size() == 1).hasSizeBetween(30, 70);
        assertThat(profiles.stream().flatMap(it -> it.steps().stream()))
                .anyMatch(it -> it.rate() == 0 && length(it) < 2_000)
                .anyMatch(it -> it.rate() == 0 && length(it) > 30_000)
                .anyMatch(it -> it.rate() > 10);
        assertThat(profiles).isEqualTo(profiles(60_000));
    }
}
