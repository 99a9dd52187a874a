package io.faultline.model.recovery;

import io.faultline.model.Definition;
import io.faultline.model.Setting;

import java.util.List;

/// The partition meets the others at a barrier and goes on where it was; no entity moves.
@Definition(
        "the shard synchronises with the others at a barrier and resumes where it left off; no"
                + " entities move")
public record BarrierSync(
        @Setting(value = "the barrier synchronisation step", byDefault = "{}") Step sync)
        implements Strategy {

    @Override
    public List<Level> levels(RecoverySettings settings) {
        return List.of(sync.validating());
    }
}
