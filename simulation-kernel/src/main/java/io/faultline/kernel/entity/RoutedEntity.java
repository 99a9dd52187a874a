package io.faultline.kernel.entity;

/// An entity that decides for itself what a call of one of its event methods does. Woven code
/// passes each call to [#routeCall] instead of posting an event. This type is not part of the
/// supported API.
@Entity
public abstract class RoutedEntity {
    /// Selects the constructor that the weaver adds to each subclass. It runs no initialiser, and
    /// so creates an object that can only stand for an entity elsewhere.
    public enum Stub {
        INSTANCE
    }

    protected RoutedEntity() {
        // Subclasses hold all state.
    }

    protected RoutedEntity(Stub stub) {
        // The generated constructors end here.
    }

    /// Woven code calls this before it reads a field, because those of a stub would read as zero.
    protected static void beforeFieldRead(Object holder) {
        if (holder instanceof RoutedEntity entity) {
            entity.requireFields();
        }
    }

    /// Throws if this is a stub.
    protected abstract void requireFields();

    /// @return the result of a blocking method; otherwise ignored
    protected abstract Object routeCall(RoutedMethod method, Object[] arguments);
}
