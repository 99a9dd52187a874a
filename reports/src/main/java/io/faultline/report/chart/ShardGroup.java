package io.faultline.report.chart;

import io.faultline.kernel.SimTime;
import io.faultline.model.Kind;
import io.faultline.model.cluster.Location;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.report.chart.Health.Span;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The shards that share one row of a report's timeline. A row normally holds one shard; in a large
/// system it holds the shards of a region and zone that went through the same states.
///
/// @param name the shard's name, or the number of shards
/// @param location their common region, zone and rack; a part is empty where they differ
/// @param summary a human-readable summary of what happened to them
record ShardGroup(String name, Location location, String summary, List<Health.Row> members) {

    /// Above this number of shards, rows are shared.
    private static final int MAX_UNGROUPED_SHARDS = 16;

    /// More rows than this do not fit a screen.
    private static final int MAX_ROWS = 16;

    /// The number of time steps at which a shared row is sampled.
    private static final int SAMPLE_STEPS = 500;

    /// @param culprits the shards that come first, each in its own row
    static List<ShardGroup> of(List<Health.Row> rows, List<String> culprits, SimTime end) {
        var parts =
                rows.stream()
                        .collect(
                                Collectors.partitioningBy(
                                        it -> culprits.contains(it.partition().toString())));
        var first =
                parts.get(true).stream()
                        .sorted(
                                Comparator.comparingInt(
                                        it -> culprits.indexOf(it.partition().toString())))
                        .map(ShardGroup::singleton);
        return Stream.concat(first, of(parts.get(false), end).stream()).toList();
    }

    private static List<ShardGroup> of(List<Health.Row> rows, SimTime end) {
        if (rows.size() <= MAX_UNGROUPED_SHARDS) {
            return rows.stream().map(ShardGroup::singleton).toList();
        }
        var groups = List.<ShardGroup>of();
        // From the finest way to group them to the coarsest.
        for (var way : Way.values()) {
            groups = group(rows, way, end);
            if (groups.size() <= MAX_ROWS) {
                break;
            }
        }
        return groups;
    }

    private enum Way {
        TROUBLED_ALONE,
        BY_ZONE,
        BY_REGION,
        BY_STORY
    }

    private static List<ShardGroup> group(List<Health.Row> rows, Way way, SimTime end) {
        var groups = new LinkedHashMap<List<String>, List<Health.Row>>();
        var stories = new LinkedHashMap<List<String>, String>();
        for (var row : rows) {
            var story = summary(row, end);
            boolean isAlone = way == Way.TROUBLED_ALONE && !isAlwaysHealthy(row);
            var at = row.place();
            var key =
                    List.of(
                            way == Way.BY_STORY ? "" : at.region(),
                            way == Way.BY_STORY || way == Way.BY_REGION ? "" : at.zone(),
                            isAlone ? row.partition().toString() : story);
            groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(row);
            stories.put(key, story);
            if (groups.size() > MAX_ROWS && way != Way.BY_STORY) {
                break; // too many
            }
        }
        // Keep a region's zones together, although shards are assigned to zones round-robin.
        return groups.entrySet().stream()
                .sorted(
                        Comparator.comparing(
                                entry -> entry.getKey().get(0) + "\0" + entry.getKey().get(1)))
                .map(entry -> {
                    var key = entry.getKey();
                    var members = entry.getValue();
                    var name =
                            members.size() == 1
                                    ? members.getFirst().partition().toString()
                                    : Quantity.count(members.size(), "shard");
                    var place = new Location(key.get(0), key.get(1), "");
                    return new ShardGroup(name, place, stories.get(key), List.copyOf(members));
                })
                .toList();
    }

    private static ShardGroup singleton(Health.Row row) {
        return new ShardGroup(row.partition().toString(), row.place(), "", List.of(row));
    }

    private static boolean isAlwaysHealthy(Health.Row row) {
        return row.beliefs().isEmpty() && row.downs().isEmpty();
    }

    /// Summarises a shard's history, without times.
    private static String summary(Health.Row row, SimTime end) {
        if (isAlwaysHealthy(row)) {
            return "unaffected";
        }
        var parts = new ArrayList<String>();
        var causes = EnumSet.noneOf(DownCause.class);
        row.downs().forEach(down -> causes.add(down.what()));
        causes.forEach(cause -> parts.add(HealthMap.words(cause)));
        boolean isDown = !row.downs().isEmpty() && row.downs().getLast().to().equals(end);
        if (isDown) {
            parts.add("still down at the end");
        }
        boolean hasFailed =
                row.beliefs().stream().anyMatch(it -> it.what() == PartitionStatus.FAILED);
        if (!row.beliefs().isEmpty()) {
            var last = row.beliefs().getLast();
            boolean isOver = last.to().isBefore(end);
            parts.add(hasFailed ? "declared failed" : "suspected");
            parts.add(isOver ? "healthy again" : "still " + Kind.name(last.what()) + " at the end");
        }
        return String.join(", ", parts);
    }

    boolean isSingleton() {
        return members.size() == 1;
    }

    /// The number of members that were suspected or failed (or only failed), over time.
    List<Span<Integer>> unhealthyCounts(boolean onlyFailed, SimTime end) {
        return memberCounts(
                Health.Row::beliefs, it -> !onlyFailed || it == PartitionStatus.FAILED, end);
    }

    /// The number of members that were actually down for the given cause, over time.
    List<Span<Integer>> downCounts(DownCause cause, SimTime end) {
        return memberCounts(Health.Row::downs, it -> it == cause, end);
    }

    private <T> List<Span<Integer>> memberCounts(
            Function<Health.Row, List<Span<T>>> spans, Predicate<T> counts, SimTime end) {
        double step = Math.max(1, end.nanos() / (double) SAMPLE_STEPS);
        int[] changes = new int[SAMPLE_STEPS + 2];
        for (var member : members) {
            int next = 0; // what lasts but a moment counts once a step
            for (var span : spans.apply(member)) {
                if (!counts.test(span.what())) {
                    continue;
                }
                int first = Math.max(next, (int) (span.from().nanos() / step));
                next = Math.max(first, (int) Math.ceil(span.to().nanos() / step));
                next = Math.min(SAMPLE_STEPS, next);
                if (first < next) {
                    changes[first]++;
                    changes[next]--;
                }
            }
        }
        var shares = new ArrayList<Span<Integer>>();
        int count = 0;
        int since = 0;
        for (int at = 0; at <= SAMPLE_STEPS; at++) {
            if (changes[at] != 0) {
                if (count > 0) {
                    shares.add(new Span<>(count, timeOfStep(since, step), timeOfStep(at, step)));
                }
                count += changes[at];
                since = at;
            }
        }
        return shares;
    }

    private static SimTime timeOfStep(int at, double step) {
        return new SimTime(Math.round(at * step));
    }
}
