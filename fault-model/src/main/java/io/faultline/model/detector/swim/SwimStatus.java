package io.faultline.model.detector.swim;

/// The status of a SWIM member in another member's membership list.
public enum SwimStatus {
    ALIVE,
    SUSPECTED,
    DEAD
}
