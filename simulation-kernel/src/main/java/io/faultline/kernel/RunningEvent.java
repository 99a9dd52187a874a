package io.faultline.kernel;

/// A handle to a simulation event that has started, through which other events can interrupt it
/// while it is blocked.
///
/// ```java
/// var work = Kronos.running();      // in the event that works
/// Kronos.blockingSleep(duration);
///
/// work.interrupt("breakdown");      // in another: an Interruption is thrown where the first waits
/// ```
public final class RunningEvent {

    private final Simulation simulation;
    private final Processes.Worker worker;
    private final PostedEvent event;

    RunningEvent(Simulation simulation, Processes.Worker worker, PostedEvent event) {
        this.simulation = simulation;
        this.worker = worker;
        this.event = event;
    }

    /// Throws an [Interruption] where the event is blocked, at the caller's local virtual time.
    ///
    /// If the event's wait was satisfied at this same instant, the event keeps the result and is
    /// interrupted at its next wait.
    ///
    /// @param reason passed to the interrupted event; its `toString` appears in messages
    /// @return false if the event has finished or is the caller itself, in which case nothing
    ///   happens
    public boolean interrupt(Object reason) {
        simulation.arrive();
        return isWaiting() && worker.waitsFor.interrupt(reason);
    }

    /// Whether the event is blocked.
    public boolean isWaiting() {
        return worker.waitsFor != null && worker.waitsFor.waitingEvent() == event;
    }

    /// Whether the event has finished.
    public boolean isOver() {
        return !isWaiting() && !simulation.isRunning(event);
    }

    /// The entity that the event belongs to; null if there is none.
    public Object entity() {
        return event.entity();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RunningEvent that && that.event == event;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(event.sequence());
    }

    @Override
    public String toString() {
        return Simulation.describe(event);
    }
}
