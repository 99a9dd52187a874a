package io.faultline.scenario.execution;

import io.faultline.kernel.EventWatcher;
import io.faultline.kernel.PostedEvent;
import io.faultline.kernel.QueueKind;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.SimulationException;
import io.faultline.kernel.Trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;

/// One run made twice, in different threads and with different kinds of event queue, and compared.
///
/// Only where the two differ are they made once more, side by side, to find the first event that is
/// not the same. At no time are more than a few thousand events kept.
///
/// @param first how the first run went
/// @param second how the second run went
/// @param event the first event that differs; nothing if the runs are the same, or were when they
///   were made once more
/// @param observation the first observation that differs
/// @param comparedEvents whether the runs were repeated side by side to compare their events
public record DeterminismCheck(
        Side first,
        Side second,
        Optional<Divergence> event,
        Optional<Divergence> observation,
        boolean comparedEvents) {

    private static final int BATCH = 512;
    private static final int BATCHES = 4;

    /// How a run went.
    ///
    /// @param fingerprint the fingerprint of what was observed
    /// @param eventHash the rolling hash over all events
    /// @param events how many events there were
    /// @param failure what broke it down, if it did
    public record Side(String fingerprint, long eventHash, long events, Optional<String> failure) {

        private static Side of(SimulationOutput remains) {
            return new Side(
                    remains.fingerprint(),
                    remains.eventHash(),
                    remains.outcome().events(),
                    remains.failure().map(Throwable::getMessage));
        }
    }

    /// Where two runs part.
    ///
    /// @param index the position of the event or observation, from 0
    /// @param first what happened in the first run; nothing if it was over
    /// @param second what happened in the second run; nothing if it was over
    public record Divergence(long index, Optional<Happening> first, Optional<Happening> second) {}

    /// Something that happened.
    ///
    /// @param time when
    /// @param actor the entity whose event it was, or that observed it
    /// @param what the event with its number in the order of posting, or the observation
    public record Happening(SimTime time, String actor, String what) {
        @Override
        public String toString() {
            return time + "  " + actor + "  " + what;
        }
    }

    /// Makes a run twice.
    ///
    /// @param ready makes the run ready, and has the same done whenever it is called
    /// @param finish has a run that is ready go on to its end
    public static DeterminismCheck of(
            Function<QueueKind, Simulation> ready, Consumer<Simulation> finish) {
        var one = new Half(ready, QueueKind.LADDER, finish);
        one.start();
        one.await();
        var two = new Half(ready, QueueKind.HEAP, finish);
        two.start();
        two.await();
        var first = one.side();
        var second = two.side();
        return first.equals(second)
                ? new DeterminismCheck(first, second, Optional.empty(), Optional.empty(), false)
                : new DeterminismCheck(
                        first,
                        second,
                        divergentEvent(ready, finish),
                        divergence(one.simulation.trace(), two.simulation.trace()),
                        true);
    }

    /// Makes a run twice that is made in other JVMs, in two of them at once, so that their events
    /// are not seen here.
    ///
    /// @param run makes it whole
    public static DeterminismCheck ofOutputs(Function<QueueKind, SimulationOutput> run) {
        var other = new FutureTask<>(() -> run.apply(QueueKind.HEAP));
        Thread.ofPlatform().name("with-" + QueueKind.HEAP).start(other);
        var one = run.apply(QueueKind.LADDER);
        var two = result(other);
        return new DeterminismCheck(
                Side.of(one),
                Side.of(two),
                Optional.empty(),
                divergence(one.trace(), two.trace()),
                false);
    }

    private static SimulationOutput result(FutureTask<SimulationOutput> run) {
        try {
            return Uninterruptibly.await(run::get);
        } catch (ExecutionException e) {
            throw new IllegalStateException("the rerun failed with an error", e.getCause());
        }
    }

    /// Whether both runs were the same.
    public boolean isSame() {
        return first.equals(second);
    }

    private static Optional<Divergence> divergence(Trace one, Trace two) {
        for (int i = 0; i < Math.max(one.size(), two.size()); i++) {
            var first = happening(one, i);
            var second = happening(two, i);
            if (!first.equals(second)) {
                return Optional.of(new Divergence(i, first, second));
            }
        }
        return Optional.empty();
    }

    private static Optional<Happening> happening(Trace trace, int index) {
        if (index >= trace.size()) {
            return Optional.empty();
        }
        var entry = trace.get(index);
        return Optional.of(new Happening(entry.time(), entry.actor(), entry.what().toString()));
    }

    private static Optional<Divergence> divergentEvent(
            Function<QueueKind, Simulation> ready, Consumer<Simulation> finish) {
        var one = new Watched(ready, QueueKind.LADDER, finish);
        var two = new Watched(ready, QueueKind.HEAP, finish);
        one.start();
        two.start();
        try {
            for (long index = 0; ; index++) {
                var first = one.next();
                var second = two.next();
                if (!first.map(Event::identity).equals(second.map(Event::identity))) {
                    return Optional.of(
                            new Divergence(
                                    index,
                                    first.map(Event::happening),
                                    second.map(Event::happening)));
                }
                if (first.isEmpty()) {
                    return Optional.empty();
                }
            }
        } finally {
            one.giveUp();
            two.giveUp();
        }
    }

    /// One of the two runs.
    private static class Half implements Runnable {
        private final Function<QueueKind, Simulation> ready;
        private final QueueKind queueKind;
        private final Consumer<Simulation> finish;
        private final Thread thread;
        private Simulation simulation;
        private Optional<String> failure = Optional.empty();
        private RuntimeException broken;

        Half(
                Function<QueueKind, Simulation> ready,
                QueueKind queueKind,
                Consumer<Simulation> finish) {
            this.ready = ready;
            this.queueKind = queueKind;
            this.finish = finish;
            this.thread = Thread.ofPlatform().name("with-" + queueKind).unstarted(this);
        }

        final void start() {
            thread.start();
        }

        @Override
        public void run() {
            try {
                simulation = ready.apply(queueKind);
                prepare(simulation);
                finish.accept(simulation);
            } catch (SimulationException e) {
                failure = Optional.of(e.getMessage());
            } catch (RuntimeException e) {
                broken = e;
            }
        }

        void prepare(Simulation simulation) {}

        final void await() {
            Uninterruptibly.join(thread);
            if (broken != null) {
                throw broken;
            }
        }

        Side side() {
            return new Side(
                    simulation.fingerprint(),
                    simulation.eventHash(),
                    simulation.executed(),
                    failure);
        }
    }

    /// An event as it is compared and shown. The arguments are not compared, since some of them
    /// have no proper name.
    private record Event(String identity, Happening happening) {
        static Event of(PostedEvent event) {
            var text = event.toString();
            var name = text.substring(0, text.indexOf('('));
            int dot = event.entity() == null ? -1 : name.lastIndexOf('.');
            return new Event(
                    event.at() + " #" + event.sequence() + " " + name + event.signature(),
                    new Happening(
                            event.at(),
                            dot < 0 ? "run" : text.substring(0, dot),
                            text.substring(dot + 1) + " #" + event.sequence()));
        }
    }

    /// A run that hands over its events, and waits where it is far ahead.
    private static final class Watched extends Half implements EventWatcher {
        private final BlockingQueue<List<Event>> batches = new ArrayBlockingQueue<>(BATCHES);
        private List<Event> filling = new ArrayList<>();
        private List<Event> reading = List.of();
        private int read;
        private boolean over;
        private volatile boolean givenUp;

        Watched(
                Function<QueueKind, Simulation> ready,
                QueueKind queueKind,
                Consumer<Simulation> finish) {
            super(ready, queueKind, finish);
        }

        @Override
        void prepare(Simulation simulation) {
            simulation.watch(this);
        }

        @Override
        public void run() {
            super.run();
            if (!filling.isEmpty()) {
                hand();
            }
            hand();
        }

        @Override
        public void starts(PostedEvent event) {
            filling.add(Event.of(event));
            if (filling.size() == BATCH) {
                hand();
            }
            if (givenUp) {
                super.simulation.interrupt();
            }
        }

        private void hand() {
            var full = filling;
            filling = new ArrayList<>();
            Uninterruptibly.await(() -> {
                batches.put(full);
                return null;
            });
        }

        /// The next event; nothing if there is none.
        Optional<Event> next() {
            while (!over && read == reading.size()) {
                reading = Uninterruptibly.await(batches::take);
                read = 0;
                over = reading.isEmpty();
            }
            return over ? Optional.empty() : Optional.of(reading.get(read++));
        }

        void giveUp() {
            givenUp = true;
            while (!over) {
                over = Uninterruptibly.await(batches::take).isEmpty();
            }
            await();
        }
    }
}
