package io.faultline.kernel;

/// An event whose caller waits for its result.
///
/// The weaver writes a subclass for each blocking event method. The caller goes on at the local
/// clock at which the event ends, with its value or its exception.
public abstract class BlockingEvent extends EntityEvent {

    Suspension caller;

    /// An event of no entity, unless the subclass [names one][#entity].
    public BlockingEvent() {
        this(null);
    }

    protected BlockingEvent(Object entity) {
        super(entity);
    }

    /// Does what is to happen.
    ///
    /// @return the result; null for a method without one
    /// @throws Throwable what the caller will see thrown
    protected abstract Object evaluate() throws Throwable;

    /// Runs the body now, as that of an ordinary method. What the body throws is thrown,
    /// undeclared.
    ///
    /// @return the result
    public final Object answer() {
        try {
            return evaluate();
        } catch (Throwable thrown) {
            throw Suspension.<RuntimeException>undeclared(thrown);
        }
    }

    @Override
    protected final void run() {
        Object result;
        try {
            result = evaluate();
        } catch (Throwable thrown) {
            caller.fail(thrown);
            return;
        }
        caller.resume(result);
    }
}
