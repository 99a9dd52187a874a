package io.faultline.model.leadership;

import java.time.Duration;
import java.util.Optional;

/// Leadership by views, as tests need it.
public final class Orders {

    private Orders() {}

    public static ViewOrder viewOrder(Precedence order) {
        return new ViewOrder(
                order,
                Duration.ofMillis(500),
                true,
                Optional.empty(),
                Optional.empty(),
                Elections.HANDOVER);
    }
}
