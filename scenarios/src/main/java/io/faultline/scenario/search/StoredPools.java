package io.faultline.scenario.search;

import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.Seeds;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Decides which pools of earlier searches a resumed or merged search can use. A pool cannot be
/// divided, so it is taken only once all its runs have been counted, and if it overlaps no other
/// that is taken.
final class StoredPools {

    private final List<MeasurementPool> untaken;
    private final List<Candidate> candidates = new ArrayList<>();
    private final Consumer<MeasurementPool> taker;
    private final LongConsumer unmeasured;

    /// A pool whose runs are being counted, in ascending order of their seeds.
    private static final class Candidate {
        private final MeasurementPool pool;
        private final PrimitiveIterator.OfLong seeds;
        private long nextSeed;
        private long counted;
        private long checksum;

        Candidate(MeasurementPool pool) {
            this.pool = pool;
            seeds = pool.seeds().stream().iterator();
            nextSeed = seeds.nextLong();
        }
    }

    /// @param taker is given each pool that is taken
    /// @param unmeasured is given each counted seed of a pool that proves unusable
    StoredPools(
            List<MeasurementPool> pools,
            Seeds planned,
            Consumer<MeasurementPool> taker,
            LongConsumer unmeasured) {
        this.taker = taker;
        this.unmeasured = unmeasured;
        untaken = new ArrayList<>(pools);
        untaken.sort(Comparator.comparingLong(it -> -it.seeds().size()));
        var covered = new SeedSet();
        for (var pool : untaken) {
            if (!covered.overlaps(pool.seeds())
                    && pool.seeds().stream().allMatch(planned::contains)) {
                covered.addAll(pool.seeds());
                candidates.add(new Candidate(pool));
            }
        }
    }

    /// Notes the next counted run.
    ///
    /// @return whether a stored pool accounts for its measurements
    boolean claim(RunRecord run) {
        for (var candidate : candidates) {
            if (candidate.nextSeed == run.seed()) {
                advance(candidate, run);
                return true;
            }
        }
        return false;
    }

    private void advance(Candidate candidate, RunRecord run) {
        candidate.counted++;
        candidate.checksum += MeasurementPool.checksumOf(run);
        if (candidate.seeds.hasNext()) {
            candidate.nextSeed = candidate.seeds.nextLong();
            return;
        }
        candidates.remove(candidate);
        if (candidate.checksum == candidate.pool.checksum()) {
            untaken.remove(candidate.pool);
            taker.accept(candidate.pool);
        } else {
            giveUp(candidate); // The log has other runs with these seeds, as of another version.
        }
    }

    /// Gives up the pools with runs that were not counted, since no more will be.
    void giveUpIncomplete() {
        candidates.forEach(this::giveUp);
        candidates.clear();
    }

    private void giveUp(Candidate candidate) {
        candidate.pool.seeds().stream().limit(candidate.counted).forEach(unmeasured);
    }

    /// The number of counted runs whose pools are not yet taken or given up.
    long waitingRuns() {
        return candidates.stream().mapToLong(it -> it.counted).sum();
    }

    /// Adds the pools that were not taken to a list, because a later search may use them, but none
    /// whose seeds are all in one that is listed.
    void addUntakenTo(List<MeasurementPool> kept) {
        for (var pool : untaken) {
            if (kept.stream().noneMatch(it -> it.seeds().containsAll(pool.seeds()))) {
                kept.add(pool.copy());
            }
        }
    }
}
