package io.faultline.model.script;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.replication.Replica;

/// A scripted action that makes a client write one key of the simulated replicated store.
@Definition("a client writes a key")
public record WriteKey(@Setting("the index of the key, starting at 0") int key) implements Action {

    public WriteKey {
        Require.notNegative("key", key);
    }

    @Override
    public void perform(World world) {
        Replica.anyOf(world.members()).clients().write(key);
    }
}
