package io.faultline.scenario.watch;

import io.faultline.scenario.campaign.Seeds;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.SequencedSet;

/// The seeds that have failed in a session. One that passes is kept, because the next edit may
/// bring its failure back.
final class FailingSeeds {

    private final SequencedSet<Long> latestFirst = new LinkedHashSet<>();

    synchronized void add(long seed) {
        latestFirst.addFirst(seed);
    }

    /// The seeds of the session's range, each once: these first, and then the others.
    synchronized Iterator<Long> before(Seeds range) {
        var failed = List.copyOf(latestFirst);
        var first = failed.iterator();
        var others = range.iterator();
        return new Iterator<>() {
            private long left = range.count();

            @Override
            public boolean hasNext() {
                return left > 0;
            }

            @Override
            public Long next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                left--;
                if (first.hasNext()) {
                    return first.next();
                }
                long seed = others.next();
                while (failed.contains(seed)) {
                    seed = others.next();
                }
                return seed;
            }
        };
    }
}
