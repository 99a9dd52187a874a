package io.faultline.model.workload;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;

/// It asks the same partition again, until it is served or the node is down.
@Definition("the client retries on the same shard until it is served or the node is down")
public record Retry(
        @Setting(value = "the delay before each retry", byDefault = "50ms") Duration after)
        implements OnReject {

    public Retry {
        Require.positive("after", after);
    }
}
