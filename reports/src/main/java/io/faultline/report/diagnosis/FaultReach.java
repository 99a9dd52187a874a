package io.faultline.report.diagnosis;

import io.faultline.model.fault.FaultTarget;
import io.faultline.report.timeline.FaultPeriod;
import io.faultline.report.timeline.Life;
import io.faultline.report.timeline.RunTimeline;

import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Which failures of hosts the faults of a run can have caused directly.
final class FaultReach {

    /// A fault's effects may outlast it by twice its length, within these bounds.
    private static final long MIN_GRACE_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long MAX_GRACE_NANOS = Duration.ofSeconds(15).toNanos();

    private final RunTimeline timeline;

    /// A fault may hit thousands of hosts, and is asked about each. Looked up, never iterated.
    private final Map<FaultPeriod, Set<String>> hostsByFault = new IdentityHashMap<>();

    FaultReach(RunTimeline timeline) {
        this.timeline = timeline;
    }

    /// Whether a host is one of those that a fault has [hit][FaultPeriod#hosts].
    boolean hasHit(FaultPeriod fault, String host) {
        return fault.target() instanceof FaultTarget.Hosts && hostsOf(fault).contains(host);
    }

    /// The hosts that a fault has hit or cut off; all, if it does not say.
    Set<String> hostsOf(FaultPeriod fault) {
        return hostsByFault.computeIfAbsent(fault, this::findHosts);
    }

    private Set<String> findHosts(FaultPeriod fault) {
        return switch (fault.target()) {
            case FaultTarget.Hosts(var hosts) -> new LinkedHashSet<>(hosts);
            case FaultTarget.Links(var hosts) ->
                    hosts.isEmpty() ? timeline.hosts() : new LinkedHashSet<>(hosts);
            case FaultTarget.NetworkPartition _ ->
                    new LinkedHashSet<>(timeline.cutOffHosts(fault.from()));
            case FaultTarget.Unknown _ -> timeline.hosts();
        };
    }

    /// The fault that may explain a failure of a host at a time.
    Optional<FaultPeriod> explaining(String host, long time) {
        return allExplaining(host, time).findFirst();
    }

    Stream<FaultPeriod> allExplaining(String host, long time) {
        return timeline.faults().stream()
                .filter(it -> it.from() <= time && hostsOf(it).contains(host))
                .filter(it ->
                        it.damagesData()
                                || time - graceNanos(it) <= it.to()
                                || isStillRestarting(host, it, time));
    }

    /// Whether a fault made the storage of a host fail at a time, so that it may answer with
    /// errors.
    boolean wasDamaged(String host, long time) {
        return timeline.faults().stream()
                .anyMatch(it -> it.damagesData() && it.isActive(time) && hasHit(it, host));
    }

    private static long graceNanos(FaultPeriod fault) {
        return 2 * Math.clamp(fault.to() - fault.from(), MIN_GRACE_NANOS / 2, MAX_GRACE_NANOS / 2);
    }

    /// Whether a fault has ended a life of a host, and no start has succeeded since.
    private boolean isStillRestarting(String host, FaultPeriod fault, long time) {
        var lives = timeline.lives(host);
        return fault.effects().containsValue(host)
                && lives.stream()
                        .anyMatch(it ->
                                it.ending() == Life.Ending.FAULT
                                        && fault.from() <= it.to()
                                        && it.to() <= time)
                && lives.stream()
                        .filter(it -> it.from() >= fault.from())
                        .noneMatch(it ->
                                Math.min(time, it.to()) - timeline.nextUpTime(host, it.from())
                                        >= Life.SUCCESSFUL_START_NANOS);
    }

    /// When a host was back from the faults that affected it at a time; empty if none did.
    OptionalLong returnOf(String host, long time) {
        return timeline.faults().stream()
                .filter(it -> it.from() <= time && hostsOf(it).contains(host))
                .flatMapToLong(it ->
                        LongStream.of(
                                        timeline.isUp(host, it.to())
                                                ? it.to()
                                                : timeline.nextUpTime(host, it.to()))
                                .filter(back -> time - graceNanos(it) <= back))
                .max();
    }
}
