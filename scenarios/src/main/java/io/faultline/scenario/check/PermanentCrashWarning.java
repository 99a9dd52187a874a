package io.faultline.scenario.check;

import io.faultline.model.fault.Crash;
import io.faultline.model.recovery.RecoverySettings.Starts;
import io.faultline.report.verdict.Occurrence;
import io.faultline.scenario.At;
import io.faultline.scenario.Expectations;
import io.faultline.scenario.FormerDefaults;
import io.faultline.scenario.Scenario;

import java.util.Optional;

/// Warns about a scenario that expects recovery from a permanent crash, although nothing restarts
/// the node and no standby takes over. The mistake is typical of files written for `faultline/v1`,
/// in which recoveries restarted crashed nodes.
public final class PermanentCrashWarning {
    private PermanentCrashWarning() {}

    /// Returns the warning, if it applies.
    public static Optional<String> warningFor(Scenario scenario) {
        var protocol = scenario.protocol();
        boolean isStarted =
                protocol.recovery().starts() != Starts.NOTHING
                        || protocol.recovery().strategy().failover().isPresent()
                        || protocol.members().isPresent()
                        || protocol.healthChecks().isPresent()
                        || !scenario.script().isEmpty();
        return isStarted || !expectsRecovery(scenario.expect())
                ? Optional.empty()
                : scenario.faults().stream()
                        .filter(planned -> planned.fault() instanceof Crash)
                        .filter(planned -> planned.length().isEmpty())
                        .filter(planned -> planned.schedule() instanceof At)
                        .findFirst()
                        .map(planned ->
                                ("the crash at %ss is permanent: recoveries do not restart nodes,"
                                     + " as they did in %s; limit it with 'for: 1m', or set"
                                     + " protocol.recovery.starts: crashed")
                                        .formatted(
                                                planned.earliest().toMillis() / 1000.0,
                                                FormerDefaults.V1.name()));
    }

    private static boolean expectsRecovery(Expectations expect) {
        return expect.sometimes().contains(Occurrence.RECOVERY_COMPLETED.label())
                || expect.eventually().stream().anyMatch(it -> it.goal().equals("all-healthy"));
    }
}
