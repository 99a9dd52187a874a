package com.acme;

import io.faultline.model.Setting;
import io.faultline.model.World;
import io.faultline.model.cluster.Node;
import io.faultline.model.fault.OwnRole;

/// The role of nodes on which a canary is not answered.
public record LonelyCanary(
        @Setting(value = "after how many calls in a row", byDefault = "1") int misses)
        implements OwnRole {

    @Override
    public boolean isPlayedBy(Node node, World world) {
        return world.guests().stream()
                .filter(guest -> guest.host() == node)
                .anyMatch(guest -> guest instanceof Canary.Bird bird && bird.isAlone(misses));
    }
}
