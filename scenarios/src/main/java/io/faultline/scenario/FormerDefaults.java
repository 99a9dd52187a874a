package io.faultline.scenario;

import static io.faultline.scenario.format.FormerDefault.added;
import static io.faultline.scenario.format.FormerDefault.changed;

import io.faultline.model.checkpoint.CheckpointSettings;
import io.faultline.model.cluster.Topology;
import io.faultline.model.detector.Gossip;
import io.faultline.model.detector.Swim;
import io.faultline.model.leadership.Fixed;
import io.faultline.model.recovery.Failover;
import io.faultline.model.recovery.RecoverySettings;
import io.faultline.scenario.format.FormatVersion;

import java.util.List;
import java.util.stream.Collectors;

/// What a scenario of an older version means where it says nothing, as far as one of the newest
/// version means something else. With this written out, both are the same scenario, so there is one
/// model behind them, and the defaults in its records are those of the newest version.
public final class FormerDefaults {
    private FormerDefaults() {}

    /// The first version, whose defaults were the habits of one system.
    public static final FormatVersion V1 =
            new FormatVersion(
                    "faultline/v1",
                    Scenario.API_VERSION,
                    List.of(
                            added(Expectations.class, "promises", "all"),
                            added(Topology.class, "inStep", "true"),
                            changed(RecoverySettings.class, "lockTimeout", "5s"),
                            added(RecoverySettings.class, "keepsPermit", "true"),
                            added(RecoverySettings.class, "stops", "all"),
                            added(RecoverySettings.class, "starts", "any"),
                            added(Failover.class, "awaitsReturn", "true"),
                            added(CheckpointSettings.class, "timeoutWaits", "true"),
                            added(Swim.class, "members", "partitions"),
                            added(Gossip.class, "members", "partitions"),
                            added(Fixed.class, "placement"),
                            added(Scenario.class, "programs"),
                            added(Scenario.class, "clients"),
                            added(Scenario.class, "roles"),
                            added(Topology.class, "names")));

    /// All versions, the newest first.
    public static final List<FormatVersion> VERSIONS =
            List.of(FormatVersion.newest(Scenario.API_VERSION), V1);

    /// The version of a name.
    ///
    /// @throws IllegalArgumentException if there is none
    static FormatVersion version(String apiVersion) {
        return VERSIONS.stream()
                .filter(version -> version.name().equals(apiVersion))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(unknown(apiVersion)));
    }

    /// What to say of a version that there is not.
    public static String unknown(String apiVersion) {
        return "unknown apiVersion '%s'; Faultline supports %s"
                .formatted(
                        apiVersion,
                        VERSIONS.stream()
                                .map(FormatVersion::name)
                                .collect(Collectors.joining(" and ")));
    }
}
