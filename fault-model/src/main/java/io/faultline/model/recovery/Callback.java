package io.faultline.model.recovery;

/// A named action that a component of the [Coordinator] runs as one of the coordinator's events.
/// The name and subject identify it in the event log.
///
/// @param name the description in the event log
/// @param about the subject, such as a shard
record Callback(String name, Object about, Runnable code) {

    @Override
    public String toString() {
        return name + " " + about;
    }
}
