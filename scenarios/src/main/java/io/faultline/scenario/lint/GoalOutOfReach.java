package io.faultline.scenario.lint;

import io.faultline.model.Definition;
import io.faultline.model.fault.Crash;
import io.faultline.model.recovery.RecoverySettings;
import io.faultline.report.metric.Statistic;
import io.faultline.report.verdict.Threshold;
import io.faultline.report.verdict.Threshold.Comparison;
import io.faultline.scenario.At;
import io.faultline.scenario.ParsedScenario;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.lint.Contradiction.Setting;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Lint rule that flags latency thresholds, `all-healthy` deadlines and alert limits that cannot be
/// met, because they are shorter than the minimum time for detection or recovery with the
/// configured timeouts.
@Definition(
        "thresholds, goals and alert limits allow for the minimum time that detection and recovery"
                + " take")
public record GoalOutOfReach() implements LintRule {

    private static final Set<Comparison> FROM_ABOVE =
            EnumSet.of(Comparison.LESS, Comparison.AT_MOST, Comparison.EQUAL);

    /// A lower bound on a latency, and the setting that causes it.
    ///
    /// @param most a goal that can be met
    /// @param faster the remedies that lower the latency to a given goal
    private record Floor(
            Duration least,
            String words,
            Setting setting,
            Duration most,
            Function<Duration, Stream<Remedy>> faster) {}

    @Override
    public Stream<Contradiction> check(ParsedScenario written) {
        return Stream.of(thresholds(written), alerts(written), healthy(written)).flatMap(s -> s);
    }

    private Stream<Contradiction> thresholds(ParsedScenario written) {
        return written.scenario().thresholds().entrySet().stream()
                .flatMap(entry ->
                        floor(written, entry.getKey().replaceFirst("\\{.*", "").strip()).stream()
                                .flatMap(floor ->
                                        IntStream.range(0, entry.getValue().size())
                                                .boxed()
                                                .flatMap(i ->
                                                        threshold(
                                                                written,
                                                                entry.getKey(),
                                                                i,
                                                                floor))));
    }

    private Stream<Contradiction> threshold(
            ParsedScenario written, String metric, int index, Floor floor) {
        var condition = written.scenario().thresholds().get(metric).get(index);
        var threshold = Threshold.parse(metric, condition.threshold());
        boolean isReachable =
                !FROM_ABOVE.contains(threshold.comparison())
                        || threshold.statistic() == Statistic.Plain.COUNT
                        || threshold.bound() >= floor.least().toNanos();
        return isReachable
                ? Stream.empty()
                : broken(
                        "%s always fails".formatted(threshold),
                        "%s, but %s".formatted(condition.threshold(), floor.words()),
                        Stream.concat(
                                        Stream.of(relaxed(written, metric, index, floor.most())),
                                        floor.faster()
                                                .apply(Duration.ofNanos((long) threshold.bound())))
                                .toList(),
                        Setting.of(written, "thresholds." + metric + "[" + index + "]"),
                        floor.setting());
    }

    private static Remedy relaxed(ParsedScenario written, String metric, int index, Duration goal) {
        var all = "thresholds." + metric;
        var entry = all + "[" + index + "]";
        var path =
                Stream.of(entry + ".threshold", entry, all + ".threshold")
                        .filter(it -> written.places().of(it).isPresent())
                        .findFirst()
                        .orElse(all);
        var condition = written.scenario().thresholds().get(metric).get(index).threshold();
        return Remedy.set(
                path,
                condition.split("[<=]", -1)[0].strip() + "<=" + RoundedDurations.atLeast(goal));
    }

    private static Optional<Floor> floor(ParsedScenario written, String metric) {
        return switch (metric) {
            case "suspicion.latency", "permanent.suspicion.latency" ->
                    bySilence(written.scenario())
                            .map(detector ->
                                    silence(written, detector, "suspect", detector.suspect()));
            case "detection.latency" ->
                    bySilence(written.scenario())
                            .map(detector ->
                                    silence(written, detector, "failure", detector.failure()));
            case "recovery.latency" -> Optional.of(recovery(written));
            default -> Optional.empty();
        };
    }

    /// The last heartbeat may have come up to a period before a crash.
    private static Floor silence(
            ParsedScenario written, DetectorTimeouts detector, String key, Duration limit) {
        var least = limit.minus(detector.heartbeat());
        var delay = Margins.detection(written.scenario()).minus(detector.failure());
        return new Floor(
                least,
                "detecting a crash takes at least %s %s - %s %s = %s"
                        .formatted(
                                detector.name(written, key),
                                RoundedDurations.about(limit),
                                detector.name(written, "heartbeat"),
                                RoundedDurations.about(detector.heartbeat()),
                                RoundedDurations.about(least)),
                detector.setting(written, key),
                limit.plus(delay),
                goal -> detector.shorten(key, goal.minus(delay)));
    }

    private static Floor recovery(ParsedScenario written) {
        var settings = written.scenario().protocol().recovery();
        var least = least(settings, written);
        return new Floor(
                least,
                "the phases of a recovery take at least " + RoundedDurations.about(least),
                Setting.of(written, "protocol.recovery.phases.redistributing"),
                Margins.recovery(written.scenario()),
                _ -> Stream.empty());
    }

    private static Duration least(RecoverySettings settings, ParsedScenario written) {
        return HopelessAttempts.least(
                settings.strategy().levels(settings).getFirst(), settings, written);
    }

    /// The detector, if missing heartbeats are the only way to detect a crash, and no fault can
    /// change its clock.
    private static Optional<DetectorTimeouts> bySilence(Scenario scenario) {
        var protocol = scenario.protocol();
        boolean isAlone =
                protocol.barrier().isEmpty()
                        && protocol.ghosts().isEmpty()
                        && protocol.dependencies().isEmpty()
                        && protocol.actors().isEmpty()
                        && protocol.members().isEmpty()
                        && scenario.script().isEmpty()
                        && scenario.swarm().isEmpty()
                        && !scenario.faults().isEmpty()
                        && scenario.faults().stream()
                                .allMatch(planned -> planned.fault() instanceof Crash);
        return DetectorTimeouts.alone(protocol).filter(_ -> isAlone);
    }

    /// An alert that fires on every failure carries no information.
    private Stream<Contradiction> alerts(ParsedScenario written) {
        var protocol = written.scenario().protocol();
        return protocol.monitor().stream()
                .flatMap(monitor ->
                        Stream.concat(
                                DetectorTimeouts.alone(protocol).stream()
                                        .filter(_ -> isSaid(written, "detection"))
                                        .filter(detector ->
                                                monitor.limits()
                                                                .detection()
                                                                .compareTo(detector.failure())
                                                        < 0)
                                        .flatMap(detector ->
                                                alert(
                                                        written,
                                                        "detection",
                                                        monitor.limits().detection(),
                                                        detector.failure(),
                                                        detector.setting(written, "failure"))),
                                Stream.of(recovery(written))
                                        .filter(_ -> isSaid(written, "recovery"))
                                        .filter(floor ->
                                                monitor.limits().recovery().compareTo(floor.least())
                                                        < 0)
                                        .flatMap(floor ->
                                                alert(
                                                        written,
                                                        "recovery",
                                                        monitor.limits().recovery(),
                                                        floor.least(),
                                                        floor.setting()))));
    }

    private static boolean isSaid(ParsedScenario written, String limit) {
        return written.places().of("protocol.monitor.limits." + limit).isPresent();
    }

    private Stream<Contradiction> alert(
            ParsedScenario written, String key, Duration limit, Duration least, Setting cause) {
        return broken(
                "every failure raises the slow-%s alert, however fast it is %s"
                        .formatted(key, key.equals("detection") ? "detected" : "recovered"),
                "limits: %s %s < %s, the minimum possible"
                        .formatted(
                                key, RoundedDurations.about(limit), RoundedDurations.about(least)),
                Remedy.atLeast(
                        "protocol.monitor.limits." + key,
                        key.equals("detection")
                                ? Margins.detection(written.scenario())
                                : Margins.recovery(written.scenario())),
                Setting.of(written, "protocol.monitor.limits." + key),
                cause);
    }

    /// A shard that crashes late in the chaos phase may not recover before the deadline.
    private Stream<Contradiction> healthy(ParsedScenario written) {
        var scenario = written.scenario();
        var eventually = scenario.expect().eventually();
        return bySilence(scenario).stream()
                .flatMap(detector ->
                        IntStream.range(0, eventually.size())
                                .filter(i -> eventually.get(i).goal().equals("all-healthy"))
                                .boxed()
                                .flatMap(i ->
                                        eventually.get(i).within().limit().stream()
                                                .flatMap(within ->
                                                        healthy(written, detector, i, within))));
    }

    private Stream<Contradiction> healthy(
            ParsedScenario written, DetectorTimeouts detector, int index, Duration within) {
        var scenario = written.scenario();
        var settings = scenario.protocol().recovery();
        var path = "expect.eventually[" + index + "].all-healthy.within";
        var takes = detector.failure().minus(detector.heartbeat()).plus(least(settings, written));
        return scenario.faults().stream()
                .filter(planned -> planned.length().isEmpty())
                .flatMap(planned -> planned.schedule() instanceof At(var at) ? Stream.of(at) : null)
                .max(Duration::compareTo)
                .filter(last ->
                        last.plus(takes).compareTo(scenario.phases().chaos().plus(within)) > 0)
                .stream()
                .flatMap(last ->
                        broken(
                                "the system does not recover from the last crash in time",
                                "a crash at %s + %s for detection and recovery > chaos %s + within %s"
                                        .formatted(
                                                RoundedDurations.about(last),
                                                RoundedDurations.about(takes),
                                                RoundedDurations.about(scenario.phases().chaos()),
                                                RoundedDurations.about(within)),
                                patient(scenario, path),
                                Setting.of(written, path),
                                detector.setting(written, "failure")));
    }

    /// The run must also last until the new deadline.
    private static Remedy patient(Scenario scenario, String path) {
        var within = RoundedDurations.roundedUp(Margins.recovery(scenario));
        var remedy = Remedy.atLeast(path, within);
        return scenario.phases().quiet().compareTo(within) < 0
                ? remedy.and(Remedy.atLeast("phases.quiet", within))
                : remedy;
    }
}
