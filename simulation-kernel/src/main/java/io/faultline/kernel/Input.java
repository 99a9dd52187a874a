package io.faultline.kernel;

import io.faultline.kernel.Outcome.Ending;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/// A thread-safe channel for external input, such as user actions or reports from a live system,
/// into a simulation that runs in real time at a [Pace].
///
/// ```java
/// var orders = new Input<Order>(order -> shop.receive(order));   // posts an event
/// Pace.of(1).runUntil(simulation, end, orders);
///
/// orders.send(order);                                            // in any thread, meanwhile
/// ```
///
/// Values are queued and delivered in order between two time slices, every few milliseconds of real
/// time. The seed does not determine these moments, so each delivery is recorded, and [#repeat]
/// replays the same values at the same virtual times.
///
/// @param <T> the type of the values, which must not be modified after sending
public final class Input<T> {

    /// A value, and the virtual time of its delivery.
    public record Received<T>(SimTime time, T value) {}

    private final Consumer<? super T> receiver;
    private final Queue<T> pendingValues = new ConcurrentLinkedQueue<>();
    private final List<Received<T>> received = new ArrayList<>();

    /// @param receiver handles each value; runs as in [Simulation#within], so its calls of entities
    ///   are posted as events
    public Input(Consumer<? super T> receiver) {
        this.receiver = receiver;
    }

    /// Hands a value to the run. May be called from any thread; returns at once.
    public void send(T value) {
        pendingValues.add(value);
    }

    /// The values delivered so far. Call only when the run has ended or is paused.
    public List<Received<T>> received() {
        return List.copyOf(received);
    }

    /// Runs a simulation with recorded input instead of live input. The same model with the same
    /// seed then behaves identically.
    ///
    /// @param recorded the values that another run has [#received]
    /// @param end all events up to and including this time are run
    public Outcome repeat(Simulation simulation, List<Received<T>> recorded, SimTime end) {
        for (var each : recorded) {
            if (each.time().isAfter(end)) {
                break;
            }
            var outcome = simulation.runUntil(each.time());
            if (outcome.ending() != Ending.EXHAUSTED && outcome.ending() != Ending.END_TIME) {
                return outcome;
            }
            recordAndDeliver(simulation, each.value());
        }
        return simulation.runUntil(end);
    }

    /// Delivers all queued values to the simulation.
    void deliverQueued(Simulation simulation) {
        for (var value = pendingValues.poll(); value != null; value = pendingValues.poll()) {
            recordAndDeliver(simulation, value);
        }
    }

    private void recordAndDeliver(Simulation simulation, T value) {
        received.add(new Received<>(simulation.now(), value));
        simulation.receive(() -> receiver.accept(value));
    }
}
