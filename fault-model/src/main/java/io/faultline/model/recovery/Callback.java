package io.faultline.model.recovery;

/// A deferred task of the [Coordinator], the actor that runs recoveries in a modelled cluster. Its
/// helper objects are not actors, so they pass a callback to run code later in virtual time. The
/// name and subject label the task in the event log.
///
/// @param name the description in the event log
/// @param subject the subject, such as a shard
record Callback(String name, Object subject, Runnable code) {

    @Override
    public String toString() {
        return name + " " + subject;
    }
}
