package io.faultline.model.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.kernel.junit.Proportion;
import io.faultline.kernel.junit.Replications;
import io.faultline.kernel.junit.Verdict;
import io.faultline.kernel.random.Exponential;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Selector;
import io.faultline.model.migration.CommitPolicy;
import io.faultline.model.migration.Migrations;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.MigrationObserved.AbortCause;
import io.faultline.model.observation.MigrationObserved.MigrationAborted;
import io.faultline.model.observation.MigrationObserved.MigrationPromised;
import io.faultline.model.observation.MigrationObserved.MigrationSettled;
import io.faultline.model.observation.Observed.MessageDelivered;
import io.faultline.model.script.Migrate;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Two-phase commit of one migration, against what is known of it.
///
/// To commit takes 3n - 1 messages among n who take part and a coordinator, two of which stay on a
/// node if the first of them coordinates (Gray and Lamport, *Consensus on transaction commit*, ACM
/// TODS 2006).
///
/// If n promises take exponential times with mean m, and the coordinator crashes at the rate λ, the
/// crash comes before the last promise with the chance 1 - Π i / (i + λm) over i from 1 to n, since
/// the last of n exponential times is the sum of n others with means m / i.
@Tag("precision")
class AtomicCommitTest {

    private static final boolean IS_HIGH_PRECISION = Boolean.getBoolean("validation");
    private static final int PARTICIPANTS = 5;
    private static final PartitionId P0 = new PartitionId(0);
    private static final long REPAIRED_AT_MILLIS = 200_000;

    private static long messageCount(Settings settings) {
        return new TestRun(settings)
                .at(0, new Migrate(0, P0, new PartitionId(settings.topology().partitions() - 1)))
                .until(1000)
                .trace()
                .all(MessageDelivered.class)
                .filter(delivered -> delivered.message().part() == MessageKind.Part.MIGRATION)
                .filter(delivered -> delivered.message() != MessageKind.MIGRATION_ACK)
                .count();
    }

    /// The owner, the new one and those with replicas.
    @ParameterizedTest
    @CsvSource({"2, 0", "3, 1", "5, 3", "8, 6"})
    void aMigrationTakesAsManyMessagesAsTheClosedFormSays(int takingPart, int replicas) {
        long between = 3L * takingPart - 1 - 2;
        assertThat(messageCount(Migrations.settingsWithMigration(takingPart, replicas)))
                .isEqualTo(between);
        // Negative control: who asks nobody needs a third.
        var legacy =
                Migrations.settingsWithMigration(
                        takingPart, replicas, "policy", CommitPolicy.RESTORE_ON_TIMEOUT);
        assertThat(messageCount(legacy)).isEqualTo(between / 3);
    }

    private static double blockingProbability(double rate) {
        return 1
                - IntStream.rangeClosed(1, PARTICIPANTS)
                        .mapToDouble(i -> i / (i + rate))
                        .reduce(1, (a, b) -> a * b);
    }

    /// Whether the coordinator crashes before it has all promises. They take a second each on
    /// average.
    ///
    /// @param rate crashes a second
    private static boolean crashBlocksCommit(double rate, long seed) {
        double crash = -Math.log(1 - new SplittableRandom(seed).nextDouble()) / rate;
        if (crash > REPAIRED_AT_MILLIS / 2000.0) {
            return false;
        }
        var settings =
                Migrations.settingsWithMigration(
                        PARTICIPANTS + 1,
                        PARTICIPANTS - 1,
                        "phase",
                        Duration.ofHours(1),
                        "total",
                        Duration.ofHours(1),
                        "prepare",
                        new Exponential(1e9));
        var run =
                new TestRun(settings.withoutMessages(), seed)
                        .at(0, new Migrate(0, P0, new PartitionId(PARTICIPANTS)))
                        .during(
                                Math.round(crash * 1000),
                                REPAIRED_AT_MILLIS,
                                new Crash(List.of(P0), Selector.NOBODY))
                        .until(REPAIRED_AT_MILLIS);
        boolean isBlocked =
                run.trace()
                        .all(MigrationAborted.class)
                        .anyMatch(aborted -> aborted.cause() == AbortCause.CRASH);
        if (isBlocked) {
            // All are in doubt until the coordinator is repaired, and no longer.
            assertThat(run.count(MigrationPromised.class)).isEqualTo(PARTICIPANTS);
            assertThat(run.brief(MigrationSettled.class))
                    .hasSize(PARTICIPANTS)
                    .allMatch(line -> line.startsWith(REPAIRED_AT_MILLIS + " "));
        }
        return isBlocked;
    }

    @Test
    void theClosedFormGivesThePublishedBlockingProbability() {
        assertThat(blockingProbability(0.01)).isCloseTo(0.0225035, within(1e-7));
    }

    /// Negative control: as if promises were waited for one after another.
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"0.01, 0.05, 200000", "0.5, 0.1, 1000"})
    void aCoordinatorCrashBlocksTheCommitAsOftenAsTheClosedFormPredicts(
            double rate, double precision, int runs) {
        var blocked = Replications.run(runs, 30, seed -> crashBlocksCommit(rate, seed));
        var proportion = new Proportion(blocked.stream().filter(it -> it).count(), runs);
        assertThat(proportion.judge(blockingProbability(rate), precision))
                .as(proportion.toString())
                .isEqualTo(Verdict.AGREES);
        double inTurn = 1 - Math.pow(1 / (1 + rate), PARTICIPANTS);
        assertThat(proportion.judge(inTurn, 1)).isEqualTo(Verdict.DISAGREES);
    }
}
