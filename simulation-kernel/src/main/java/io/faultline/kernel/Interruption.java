package io.faultline.kernel;

/// Thrown at the point where a simulation event is blocked, when another event interrupts it; for
/// example, a machine breaks down during a job. The simulation's analogue of
/// `InterruptedException`.
///
/// The interrupted event leaves the wait queue: it does not get what it waited for, and keeps any
/// item that it was trying to put. It also keeps what it already held, such as units of a resource,
/// so release those in `finally`. An uncaught interruption ends the run, with a message that names
/// both events.
public final class Interruption extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Object reason;

    /// The interrupted event, which is the only one to receive this exception.
    final transient PostedEvent interruptedEvent;

    Interruption(PostedEvent interruptedEvent, String by, Object reason) {
        super(Simulation.describe(interruptedEvent) + " was interrupted by " + by + ": " + reason);
        this.interruptedEvent = interruptedEvent;
        this.reason = reason;
    }

    /// The reason that the interrupting event gave.
    public Object reason() {
        return reason;
    }
}
