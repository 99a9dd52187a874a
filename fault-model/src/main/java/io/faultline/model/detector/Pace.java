package io.faultline.model.detector;

import io.faultline.model.Definition;

/// From when on a detector waits before it asks again.
public enum Pace {
    @Definition("the interval starts when a probe is sent, so probes are evenly spaced")
    AFTER_QUESTION,
    @Definition("the interval starts when the response arrives or times out")
    AFTER_ANSWER
}
