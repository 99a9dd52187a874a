package io.faultline.model.recovery;

import io.faultline.model.detector.SuspicionSettings;
import io.faultline.model.quorum.Census;
import io.faultline.model.quorum.Quorum;

/// The settings by which a [Coordinator] declares shards failed and recovers them.
///
/// @param suspicion when detector reports lead to suspicion and failure
/// @param quorum how many shards must be healthy
/// @param census which shards count towards the quorum
/// @param recovery how failed shards are recovered
/// @param shardsMigrateBuckets whether shards migrate buckets themselves, so the coordinator moves
///   none
public record CoordinatorSettings(
        SuspicionSettings suspicion,
        Quorum quorum,
        Census census,
        RecoverySettings recovery,
        boolean shardsMigrateBuckets) {}
