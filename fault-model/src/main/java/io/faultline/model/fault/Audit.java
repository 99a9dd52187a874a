package io.faultline.model.fault;

/// Has clients compare the whole state of a system with their acknowledged writes, between
/// episodes.
public interface Audit {

    void request();

    /// Whether all clients have found the state intact since the last request.
    boolean hasPassed();
}
