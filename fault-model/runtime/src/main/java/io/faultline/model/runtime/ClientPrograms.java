package io.faultline.model.runtime;

import io.faultline.jdk.GuestReport;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Part;
import io.faultline.model.PartContext;
import io.faultline.model.World;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.Audit;
import io.faultline.model.history.ClientReadiness.Role;
import io.faultline.model.runtime.effect.EffectSettings;
import io.faultline.model.runtime.net.ClientCallLog;
import io.faultline.model.runtime.net.NameService;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The programs of one run that Faultline repeats: the clients, such as a project's tests, and the
/// checks of the system's state. In an audit, each test must pass, and then each check while the
/// tests wait.
public final class ClientPrograms implements Part, Audit {
    private final Map<NodeId, TestLoop> tests = new LinkedHashMap<>();
    private final Map<NodeId, CheckLoop> checks = new LinkedHashMap<>();
    private final SimTime readyBy;
    private final Duration minLoadTime;
    private AuditStage audit = AuditStage.NONE;
    private long auditSince;
    private Optional<EffectComparison> effects = Optional.empty();

    private enum AuditStage {
        NONE,
        TESTS,
        CHECKS,
        ABANDONED
    }

    /// @param readyBy the latest end of the warm-up
    /// @param minLoadTime a client that has run for this long by then, without an exit, is a load
    public ClientPrograms(
            List<NodeId> clients, List<NodeId> checkHosts, SimTime readyBy, Duration minLoadTime) {
        this.readyBy = readyBy;
        this.minLoadTime = minLoadTime;
        clients.forEach(
                it -> tests.put(it, new TestLoop(new ClientCallLog(it), this::continueAudit)));
        checkHosts.forEach(it -> checks.put(it, new CheckLoop(this::continueAudit)));
    }

    public static ClientPrograms none() {
        return new ClientPrograms(List.of(), List.of(), SimTime.ZERO, Duration.ZERO);
    }

    @Override
    public void install(PartContext context) {
        context.shared(ClientPrograms.class, () -> this);
    }

    static ClientPrograms of(World world) {
        return world.shared(ClientPrograms.class, ClientPrograms::none);
    }

    /// Has the network record the calls of the clients, and none of the checks.
    public void observeCalls(World world) {
        tests.forEach((host, it) ->
                NameService.of(world).stack(world.node(host)).recordCallsIn(it.calls()));
        checks.keySet().forEach(it -> NameService.of(world).stack(world.node(it)).ignoreCalls());
    }

    /// Makes the comparison of the tests' effects a part of each audit.
    public EffectComparison compareEffects(World world, EffectSettings settings) {
        var comparison = new EffectComparison(world, this, tests, settings);
        var names = NameService.of(world);
        names.observeCalls().setExchangeListener(comparison::onExchange);
        names.stack(world.node(EffectSettings.HOST)).ignoreCalls();
        effects = Optional.of(comparison);
        return comparison;
    }

    void onTablesRead(GuestReport.TablesRead report) {
        effects.ifPresent(it -> it.reader().onTablesRead(report));
    }

    /// Empty for a host with any other program.
    Optional<RunLoop> loopOf(NodeId host) {
        return Optional.ofNullable(tests.containsKey(host) ? tests.get(host) : checks.get(host));
    }

    SimTime readyBy() {
        return readyBy;
    }

    Duration minLoadTime() {
        return minLoadTime;
    }

    /// Decides the roles of the clients that have none yet, as at the latest end of the warm-up.
    public void endWarmup(World world) {
        for (var host : tests.keySet()) {
            world.node(host).residents(HostedProcess.class).forEach(it -> it.endWarmup());
        }
    }

    /// Lets all clients run again and again.
    public void repeat() {
        tests.values().forEach(it -> it.continueRuns(false));
    }

    /// Lets each test run until it has passed once more. Chaos is over, and so is any audit.
    public void repeatUntilPassed() {
        audit = AuditStage.ABANDONED;
        checks.values().forEach(CheckLoop::cancel);
        tests.values().forEach(it -> it.continueRuns(true));
    }

    /// Whether some client will never be ready.
    public boolean hasAnyGivenUp() {
        return tests.values().stream().anyMatch(it -> it.is(Role.UNREPEATABLE));
    }

    @Override
    public void request(long settledNanos) {
        audit = AuditStage.TESTS;
        auditSince = settledNanos;
        continueAudit();
    }

    private void continueAudit() {
        if (audit == AuditStage.TESTS
                && tests.values().stream().allMatch(it -> it.hasPassedSince(auditSince))) {
            audit = AuditStage.CHECKS;
            tests.values().forEach(it -> it.setHeld(true));
            checks.values().forEach(it -> it.request(Long.MAX_VALUE));
        }
        if (audit == AuditStage.CHECKS && haveChecksEnded()) {
            audit = AuditStage.NONE;
            tests.values().forEach(it -> it.setHeld(false));
        }
    }

    @Override
    public boolean hasPassed() {
        return audit == AuditStage.NONE && effects.map(EffectComparison::isReady).orElse(true);
    }

    @Override
    public OptionalLong roundNanos() {
        return effects.map(EffectComparison::roundNanos).orElse(OptionalLong.empty());
    }

    /// Stops the clients, and repeats each check until it passes or the system has had its time.
    public void beginFinalChecks(World world, Duration settleWithin) {
        tests.forEach((host, loop) -> {
            loop.setHeld(true);
            if (loop.is(Role.LOAD)) {
                loop.calls().stop();
                world.node(host)
                        .residents(HostedProcess.class)
                        .forEach(it -> it.killRun(loop.run(), false));
            }
        });
        checks.values().forEach(it -> it.request(Kronos.currentTime() + settleWithin.toNanos()));
    }

    public boolean haveChecksEnded() {
        return checks.values().stream().allMatch(CheckLoop::isPaused);
    }

    @Override
    public boolean findsMissingWrites() {
        return false;
    }
}
