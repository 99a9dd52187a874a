package io.faultline.scenario.search;

import io.faultline.model.RecordCopier;
import io.faultline.scenario.campaign.LocalEngine;
import io.faultline.scenario.shrink.Shrink;
import io.faultline.scenario.shrink.ShrinkReport;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/// Shrinks the first failure of each signature that a search has found, several at once.
///
/// @param engine makes the runs; once it is interrupted, it is ended with what there is
/// @param budget for how long; each signature has an equal share of what is left
public record Shrinks(LocalEngine engine, Duration budget) {

    /// The report with what the failures in it were shrunk to. Those for which no time was left are
    /// not shrunk.
    public SearchReport of(SearchReport report) {
        var failures = report.firstFailingSeeds();
        long end = System.nanoTime() + budget.toNanos();
        var left = new AtomicInteger(failures.size());
        var shrunk = new TreeMap<String, Future<Optional<Shrink.Shrunk>>>();
        try (var pool = Executors.newFixedThreadPool(engine.threads())) {
            for (var name : failures.keySet()) {
                var group = report.summary().groups().get(name);
                shrunk.put(name, pool.submit(() -> shrink(report, group, end, left)));
            }
        }
        var all = new TreeMap<String, ShrinkReport>();
        shrunk.forEach((signature, one) ->
                result(one).ifPresent(s -> all.put(signature, new ShrinkReport(s))));
        return RecordCopier.in(report, "shrunk", all);
    }

    private Optional<Shrink.Shrunk> shrink(
            SearchReport report, SearchSummary.Group group, long end, AtomicInteger left) {
        long begin = System.nanoTime();
        long share = (end - begin) / Math.ceilDiv(left.getAndDecrement(), engine.threads());
        return share <= 0
                ? Optional.empty()
                : Shrink.of(
                        report.scenario(group.seed()),
                        group.check(),
                        engine,
                        1,
                        () -> System.nanoTime() - begin >= share);
    }

    private static <T> T result(Future<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(
                    "shrinking failed with an internal error", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /// Writes all that was shrunk into the folder of the search.
    public static void write(SearchReport report, Path folder) throws IOException {
        for (Map.Entry<String, ShrinkReport> shrunk : report.shrunk().entrySet()) {
            var group = report.summary().groups().get(shrunk.getKey());
            shrunk.getValue()
                    .write(
                            folder.resolve(SearchReport.shrunkDirectory(group)),
                            report.plan().replay());
        }
    }
}
