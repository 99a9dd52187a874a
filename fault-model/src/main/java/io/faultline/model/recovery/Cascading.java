package io.faultline.model.recovery;

import io.faultline.model.Definition;
import io.faultline.model.Setting;

import java.util.List;

/// The cheap way first: a meeting at the barrier, then a transfer of state from a replica, then a
/// full rebuild, which is what [Phased] does.
@Definition(
        "up to `attempts` barrier synchronisations, then `attempts` state transfers from a replica,"
                + " then `attempts` `phased` recoveries, with no backoff between them")
public record Cascading(
        @Setting(value = "the barrier synchronisation step", byDefault = "{}") Step sync,
        @Setting(value = "the state transfer step", byDefault = "{}") Step transfer)
        implements Strategy {

    @Override
    public List<Level> levels(RecoverySettings settings) {
        return List.of(sync.validating(), transfer.rebalancing(), Level.rebuild(settings));
    }
}
