package io.faultline.model.detector.swim;

/// The status of a SWIM member in another member's membership list.
public enum Standing {
    ALIVE,
    SUSPECTED,
    DEAD
}
