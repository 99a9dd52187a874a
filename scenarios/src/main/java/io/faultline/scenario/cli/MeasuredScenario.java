package io.faultline.scenario.cli;

import io.faultline.kernel.random.Distribution;
import io.faultline.kernel.random.Empirical;
import io.faultline.kernel.random.Exponential;
import io.faultline.model.leadership.Election;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.Judge;
import io.faultline.scenario.ParsedScenario;
import io.faultline.scenario.ScenarioException;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;
import io.faultline.scenario.format.Durations;
import io.faultline.scenario.format.LatencySeries;
import io.faultline.scenario.format.LatencySeries.Subject;
import io.faultline.scenario.format.MeasuredTail;
import io.faultline.scenario.sweep.Axis;
import io.faultline.scenario.sweep.SystemAxes;
import io.faultline.scenario.tune.RateBudget;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Writes the scenario of `faultline init --from FILE`, in which `tune` finds the timeout that a
/// file of measurements calls for.
///
/// @param arguments those of `empirical` that read the file
/// @param nodes the number of machines, each with one shard unless `shards` is greater
record MeasuredScenario(
        String name,
        LatencySeries series,
        String arguments,
        Optional<String> preset,
        int shards,
        int nodes) {

    private static final double NANOS_PER_SECOND = 1e9;

    /// Enough for a run to show an error rate of 0.1%.
    private static final int REQUESTS_PER_RUN = 2_000;

    private static final int PAUSES_PER_RUN = 100;
    private static final Duration MIN_CHAOS = Duration.ofSeconds(30);
    private static final Duration MAX_CHAOS = Duration.ofMinutes(10);

    private static final Duration LONGEST_USEFUL_TIMEOUT = Duration.ofMinutes(2);

    /// With this mean, hardly a run has none.
    private static final int OUTAGES_PER_RUN = 10;

    private static final Duration MAX_CHAOS_WITH_OUTAGES = Duration.ofHours(1);

    /// Fewer say little about the longest.
    private static final int TELLING_OUTAGES = 10;

    /// What is assumed if the file does not say for how long it has measured.
    private static final double USUAL_WRITES_PER_SECOND = 10;

    private static final double USUAL_PAUSES_PER_SECOND = 0.1;

    /// A preset's own timeout decides a failover, so with a preset any durations but those of
    /// messages are stalls of a node.
    private boolean isOfRequests() {
        return series.subject() == Subject.REQUEST && preset.isEmpty();
    }

    /// What the scenario assumes and the file does not say.
    Optional<String> assumption() {
        int outages = series.outages().size();
        if (outages > 0 && outages < TELLING_OUTAGES) {
            return Optional.of(
                    "the scenario assumes that each node has such outages, but %s cannot show how long they may last; measure for longer, or correct 'repair'"
                            .formatted(Quantity.count(outages, "outage")));
        }
        if (isOfRequests() || series.subject() == Subject.MESSAGE || hasRate()) {
            return Optional.empty();
        }
        return Optional.of(
                "the file does not say how often these durations occur, so the scenario assumes %s per second on each node; correct the line that says 'assumed'"
                        .formatted(number(perSecond())));
    }

    private boolean hasRate() {
        return series.count() > 0 && series.span().filter(Duration::isPositive).isPresent();
    }

    private boolean hasOutages() {
        return !series.outages().isEmpty();
    }

    /// For how long a node is silent. Outages matter far more than the delays of messages.
    private Distribution silences() {
        var lengths = series.outages().stream().map(it -> (double) it.toNanos()).toList();
        return switch (lengths.size()) {
            case 0 -> series.distribution();
            // No tail can be fitted to one value, which would then pass for the longest possible.
            case 1 -> new Exponential(lengths.getFirst());
            default -> new Empirical(lengths);
        };
    }

    /// How often each node has one of the [#silences].
    private double perSecond() {
        if (hasRate()) {
            long count = hasOutages() ? series.outages().size() : series.count();
            return count * NANOS_PER_SECOND / series.span().orElseThrow().toNanos();
        }
        return series.subject() == Subject.PAUSE
                ? USUAL_PAUSES_PER_SECOND
                : USUAL_WRITES_PER_SECOND;
    }

    /// The options of `tune`.
    String tuneOptions() {
        if (isOfRequests()) {
            return "--goal 'error.rate<0.1%' --vary timeout";
        }
        return "--goal 'needless.failovers<=1/%s' --vary %s"
                .formatted(budgetPeriod(), preset.map(_ -> presetTimeout()).orElse("timeout"));
    }

    /// The longest period in which at most one duration would outlast any useful timeout.
    private String budgetPeriod() {
        var silences = silences();
        double longest = LONGEST_USEFUL_TIMEOUT.toNanos();
        double share =
                silences instanceof Exponential
                        ? StrictMath.exp(-longest / silences.mean())
                        : MeasuredTail.of(silences)
                                .map(it -> it.fit().survival(longest))
                                .orElse(0.0);
        return RateBudget.strictestFor(share * perSecond() * nodes * Duration.ofDays(1).toSeconds())
                .period();
    }

    String toYaml() {
        return header()
                + (isOfRequests() ? requests() : failovers())
                + "observe: { messages: false }\n";
    }

    private String header() {
        return "apiVersion: faultline/v2\nname: %s\n".formatted(name);
    }

    private String requests() {
        double slowest = series.distribution().quantile(0.9999);
        long chaos = Math.max(MIN_CHAOS.toNanos(), (long) (100 * slowest));
        return """
        about: clients give up on requests that take too long
        params: { timeout: %s } # your current timeout
        topology: { partitions: 1, network: { latency: 0ms } } # the measurements include the network
        workload:
          rate: %s/s
          service: %s # the tail continues the data
          discipline: concurrent
          clients: { timeout: $timeout, retries: 0 }
        phases: { chaos: %s }
        """
                .formatted(
                        duration(Math.max(1e6, 2 * series.distribution().quantile(0.99))),
                        number(REQUESTS_PER_RUN * NANOS_PER_SECOND / chaos),
                        empirical(",tail=pareto"),
                        duration(chaos));
    }

    private String failovers() {
        boolean isOfNetwork = series.subject() == Subject.MESSAGE;
        boolean isOfFlushes =
                !isOfNetwork
                        && series.subject() != Subject.PAUSE
                        && preset.isPresent()
                        && bare().scenario().protocol().leadership() instanceof Election;
        var lines = new ArrayList<String>();
        lines.add("about: live nodes fall silent, and may be failed over needlessly");
        if (preset.isEmpty()) {
            lines.add("params: { heartbeat: 1s, timeout: 10s } # your current settings");
        }
        lines.add("topology:");
        lines.add("  partitions: %s # shards".formatted(shards));
        lines.add("  nodes: " + nodes);
        lines.add(
                isOfNetwork
                        ? "  network: { latency: %s, loss: %s%% } # one way"
                                .formatted(
                                        empirical(""),
                                        number(100 * (1 - Math.sqrt(1 - series.loss()))))
                        : "  network: { latency: 300us..1ms } # one way");
        lines.add("protocol:");
        lines.add(
                preset.map(it -> "  preset: " + it)
                        .orElse(
                                "  detector: { kind: heartbeat-timeout, heartbeat: $heartbeat,"
                                        + " suspect: $timeout, failure: $timeout }"));
        var source = hasRate() ? "as measured" : "assumed";
        if (isOfFlushes) {
            lines.add("  leadership:");
            lines.add("    entries: %s/s # writes, %s".formatted(number(perSecond()), source));
            lines.add(
                    "    flush: { takes: %s, blocking: true } # a flush delays the heartbeats"
                            .formatted(empirical("")));
        }
        double between = NANOS_PER_SECOND / perSecond() / nodes;
        lines.add(
                "phases: { warmup: 10s, chaos: %s, quiet: 10s }"
                        .formatted(duration(chaosNanos(between))));
        if (hasOutages() || !isOfNetwork && !isOfFlushes) {
            lines.add("faults:");
            lines.add("  - renewal:");
            lines.add(
                    "      between: exponential(mean=%s) # for all nodes together, %s"
                            .formatted(
                                    duration(Math.max(between - silences().mean(), between / 100)),
                                    source));
            lines.add("      repair: " + (hasOutages() ? outageLengths() : empirical("")));
            lines.add(
                    "    %s: { nodes: { mode: one } }"
                            .formatted(hasOutages() ? "isolation" : "pause"));
        }
        return String.join("\n", lines) + "\n";
    }

    private double chaosNanos(double between) {
        if (hasOutages()) {
            return Math.clamp(
                    OUTAGES_PER_RUN * between,
                    MAX_CHAOS.toNanos(),
                    MAX_CHAOS_WITH_OUTAGES.toNanos());
        }
        return series.subject() == Subject.MESSAGE
                ? MAX_CHAOS.toNanos()
                : Math.clamp(PAUSES_PER_RUN * between, MIN_CHAOS.toNanos(), MAX_CHAOS.toNanos());
    }

    private String outageLengths() {
        var lengths =
                series.outages().stream().map(Durations::print).collect(Collectors.joining(","));
        return (silences() instanceof Exponential
                        ? "'exponential(mean=%s)' # assumed from the only outage"
                        : "'empirical(%s)' # the outages")
                .formatted(lengths);
    }

    private String empirical(String more) {
        return "'" + ("empirical(" + arguments + more + ")").replace("'", "''") + "'";
    }

    private ParsedScenario bare() {
        return bare(Map.of());
    }

    private ParsedScenario bare(Map<String, String> settings) {
        return new ScenarioParser(Judge.VOCABULARY).read(bareSource(), settings);
    }

    private Source bareSource() {
        return new Source(
                name,
                header()
                        + "topology: { partitions: %s, nodes: %s }\nprotocol: { preset: %s }\nphases: { chaos: 1m }\n"
                                .formatted(shards, nodes, preset.orElseThrow()));
    }

    /// The preset's setting that lengthens a failover most, with values unless it is a duration.
    private String presetTimeout() {
        var system = new SystemAxes(bare());
        var axes = system.aroundCurrentValues(bareSource(), system.defaultTunedPath());
        var best =
                axes.stream()
                        .max(Comparator.comparingLong(this::failoverTimeIfDoubled))
                        .orElseThrow(() ->
                                new UsageException(
                                        "the preset '%s' has no timeout to tune; choose another"
                                                .formatted(preset.orElseThrow())));
        var current =
                system.currentValues(List.of(Axis.parse(best.settingPath() + "=1s")))
                        .getOrDefault(best.settingPath(), "");
        return best.settingPath()
                + (current.endsWith("s") || current.endsWith("m")
                        ? ""
                        : "=" + String.join(",", best.values()));
    }

    private long failoverTimeIfDoubled(Axis axis) {
        try {
            var protocol =
                    bare(Map.of(axis.settingPath(), axis.values().getLast())).scenario().protocol();
            // Rarer heartbeats lengthen it too, but gain nothing.
            var detection =
                    protocol.detector()
                            .map(it -> it.detection().minus(it.heartbeat().multipliedBy(2)))
                            .orElse(Duration.ZERO);
            return detection.plus(protocol.leadership().maxLeaderlessTime()).toNanos();
        } catch (ScenarioException _) {
            return Long.MIN_VALUE;
        }
    }

    private static String duration(double nanos) {
        return Durations.print(
                Duration.ofNanos(
                        Math.max(
                                1,
                                BigDecimal.valueOf(nanos).round(new MathContext(2)).longValue())));
    }

    private static String number(double value) {
        return BigDecimal.valueOf(value)
                .round(new MathContext(3))
                .stripTrailingZeros()
                .toPlainString();
    }
}
