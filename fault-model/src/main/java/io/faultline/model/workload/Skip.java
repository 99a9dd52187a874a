package io.faultline.model.workload;

import io.faultline.model.Definition;

/// It gives up.
@Definition("the client gives up")
public record Skip() implements OnReject {}
