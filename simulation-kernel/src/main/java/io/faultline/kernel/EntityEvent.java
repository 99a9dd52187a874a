package io.faultline.kernel;

/// The call of an event method of an entity. The weaver writes a subclass for each such method.
public abstract class EntityEvent extends PostedEvent {

    /// Kept here and not in the subclass, so that the event list can read it without a call.
    final Object receiver;

    protected EntityEvent(Object entity) {
        receiver = entity;
    }

    @Override
    public Object entity() {
        return receiver;
    }
}
