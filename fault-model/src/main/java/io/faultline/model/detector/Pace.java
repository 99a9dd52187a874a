package io.faultline.model.detector;

import io.faultline.model.Definition;

/// When a probing failure detector starts the interval to its next probe: on sending the previous
/// one (fixed rate), or on its response or timeout (fixed delay).
public enum Pace {
    @Definition("the interval starts when a probe is sent, so probes are evenly spaced")
    AFTER_QUESTION,
    @Definition("the interval starts when the response arrives or times out")
    AFTER_ANSWER
}
