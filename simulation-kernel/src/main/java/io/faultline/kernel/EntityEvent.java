package io.faultline.kernel;

/// The base class for a simulation event that calls an event method of an entity. The bytecode
/// weaver generates one subclass for each such method.
public abstract class EntityEvent extends PostedEvent {

    private final Object receiver;

    protected EntityEvent(Object entity) {
        receiver = entity;
    }

    @Override
    public Object entity() {
        return receiver;
    }
}
