package io.faultline.model.recovery;

import io.faultline.model.Definition;

import java.util.List;

/// The survivors take over the entities, and the partition gets its share back: everything as the
/// settings of the phases say.
@Definition(
        "the surviving shards take over the entities, then the recovered shard gets its part of"
                + " them back")
public record Phased() implements Strategy {

    @Override
    public List<Level> levels(RecoverySettings settings) {
        return List.of(Level.rebuild(settings));
    }
}
