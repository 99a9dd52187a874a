package io.faultline.scenario;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.SimulationException;
import io.faultline.kernel.weave.ParameterNames;
import io.faultline.model.RecordCopier;
import io.faultline.model.entity.Messages;
import io.faultline.model.entity.NodeEntity;
import io.faultline.model.entity.RunawayException;
import io.faultline.model.entity.SentMessage;
import io.faultline.model.entity.Switchboard;
import io.faultline.model.fault.Fault;
import io.faultline.model.history.Operation;
import io.faultline.model.service.Tester;
import io.faultline.report.page.HtmlReport;
import io.faultline.scenario.campaign.ResultFiles;
import io.faultline.scenario.execution.DirectedFaults;
import io.faultline.scenario.execution.Director;
import io.faultline.scenario.execution.EntityRerun;
import io.faultline.scenario.format.Names;
import io.faultline.scenario.parse.Variants;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A run of entities that a test directs step by step. Virtual time passes only within its methods.
/// [#close] runs the remaining phases, and fails unless the verdict is HELD.
///
/// A step that does not happen within a minute of virtual time, or the length of the scenario if
/// that is more, throws an [AssertionError].
public final class DirectedRun implements AutoCloseable {
    static final String SEEDS_PROPERTY = "faultline.seeds";

    private final Scenario planned;
    private final String tester;
    private final Director director;
    private final Switchboard board;
    private final StackWalker.StackFrame test;
    private final Set<String> askedRoles = new TreeSet<>();
    private final Set<String> seenRoles = new TreeSet<>();

    /// The steps so far, which the report takes again to show the states.
    private final List<Consumer<Director>> journal = new ArrayList<>();

    private boolean isInStep;

    /// Whether it is finished, or an error has ended it.
    private boolean isOver;

    /// A fault that lasts until it is healed.
    @FunctionalInterface
    public interface Injection {
        void heal();
    }

    DirectedRun(Scenario written) {
        if (written.entities().isEmpty()) {
            throw new IllegalArgumentException(
                    "only a scenario with entities can be directed, but %s has none; use run()"
                            .formatted(written.name()));
        }
        var calm = RecordCopier.in(Variants.drawn(written), "swarm", Optional.empty());
        tester =
                calm.entities().orElseThrow().entities().containsKey("tester")
                        ? "tester-of-faultline"
                        : "tester";
        var names = Stream.concat(calm.topology().names().stream(), Stream.of(tester)).toList();
        planned =
                Sketch.of(calm)
                        .with("entities." + tester + ".class", Tester.class.getName())
                        .with("topology.names", names)
                        .scenario();
        director = new Director(planned);
        board = director.board();
        test =
                StackWalker.getInstance()
                        .walk(frames ->
                                frames.dropWhile(it ->
                                                Set.of(
                                                                DirectedRun.class.getName(),
                                                                Sketch.class.getName())
                                                        .contains(it.getClassName()))
                                        .findFirst())
                        .orElseThrow();
    }

    private void step(Consumer<Director> step) {
        journal.add(step);
        take(step);
    }

    private void take(Consumer<Director> step) {
        if (isOver || isInStep) {
            throw new IllegalStateException(
                    isOver
                            ? "the run is over"
                            : "a condition or a call cannot take a step of the run that evaluates"
                                    + " it");
        }
        isInStep = true;
        try {
            director.contain(() -> {
                step.accept(director);
                return null;
            });
        } catch (SimulationException | RunawayException e) {
            isOver = true;
            throw e;
        } finally {
            isInStep = false;
        }
    }

    private Switchboard begun() {
        if (!director.hasBegun()) {
            step(Director::begin);
        }
        return board;
    }

    /// The virtual time since the start of the run.
    public Duration now() {
        return director.now();
    }

    public void runFor(Duration time) {
        step(it -> it.runFor(time));
    }

    /// Runs until a condition is true. It is evaluated after each event.
    public void runUntil(BooleanSupplier condition) {
        runUntil(director.patience(), condition);
    }

    /// The same with another limit.
    public void runUntil(Duration limit, BooleanSupplier condition) {
        var from = SimTime.of(now());
        var isMet = new AtomicBoolean();
        take(it -> isMet.set(it.runUntil(limit, condition)));
        long events = director.executedEvents();
        journal.add(it -> it.runUntil(limit, () -> it.executedEvents() >= events));
        if (!isMet.get()) {
            throw director.failed("the condition becomes true" + describeUnseenRoles(), from);
        }
    }

    /// The running entities that have a role, in the order of the scenario.
    public List<String> withRole(String role) {
        var entities = begun().entities();
        askedRoles.add(role);
        entities.forEach(it -> board.role(it).ifPresent(seenRoles::add));
        return entities.stream()
                .filter(it -> board.role(it).filter(role::equals).isPresent())
                .toList();
    }

    /// Names the roles that may be misspelt.
    private String describeUnseenRoles() {
        var unseen = askedRoles.stream().filter(it -> !seenRoles.contains(it)).toList();
        return unseen.isEmpty()
                ? ""
                : "; no entity had the role '%s'; the roles were %s"
                        .formatted(String.join("' or '", unseen), seenRoles);
    }

    public boolean isRunning(String entity) {
        return begun().entity(entity).isPresent();
    }

    /// The present value of a field, whether or not it is private. It is no copy.
    @SuppressWarnings("unchecked") // The test knows the type.
    public <V> V field(String entity, String name) {
        var fields = begun().fields(entity);
        if (!isRunning(entity)) {
            throw new IllegalStateException(
                    "%s is down, so it has no field '%s'; ask isRunning first"
                            .formatted(entity, name));
        }
        if (!fields.containsKey(name)) {
            throw new IllegalArgumentException(
                    "%s has no field '%s'%s"
                            .formatted(entity, name, Names.known(name, fields.keySet())));
        }
        return (V) fields.get(name);
    }

    /// What an entity would read from its disk, even while it is down.
    public SortedMap<String, Object> disk(String entity) {
        return begun().disk(entity);
    }

    /// A reference to an entity, whose public methods [#call], [#send] and [#invoke] can use.
    public <T extends NodeEntity> T entity(String name, Class<T> type) {
        return type.cast(board.reference(name));
    }

    /// Runs code on a node of its own, as a client, and runs until it has returned. It throws what
    /// the code throws.
    public <T> T call(Callable<T> code) throws Exception {
        var result = submit(code);
        runUntil(result::isDone);
        if (result.state() == Future.State.FAILED) {
            if (result.exceptionNow() instanceof Error error) {
                throw error;
            }
            throw (Exception) result.exceptionNow();
        }
        return result.resultNow();
    }

    /// As [#call], but returns at once. The code goes on in later steps.
    public <T> Future<T> submit(Callable<T> code) {
        var result = new FutureTask<>(code);
        // The report's second run needs a task that has not run yet.
        step(it -> {
            it.begin();
            it.act(() ->
                    it.board()
                            .spawn(
                                    tester,
                                    (director.equals(it) ? result : new FutureTask<>(code))::run));
        });
        return new NonBlocking<>(result);
    }

    /// To wait for a result in real time would hang the test.
    private record NonBlocking<T>(Future<T> task) implements Future<T> {
        @Override
        public boolean cancel(boolean mayInterrupt) {
            return false;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public boolean isDone() {
            return task.isDone();
        }

        @Override
        public T get() throws InterruptedException, ExecutionException {
            if (!isDone()) {
                throw new IllegalStateException(
                        "the call has not returned; first use runUntil(future::isDone)");
            }
            return task.get();
        }

        @Override
        public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException {
            return get();
        }
    }

    /// As [#submit], for one-way messages.
    public void send(Runnable code) {
        var result = submit(Executors.callable(code));
        if (result.state() == Future.State.FAILED) {
            throw new AssertionError("the code of send has failed", result.exceptionNow());
        }
    }

    /// As [#call], and records the operation in the client history, like `invoke` of an entity.
    ///
    /// @param argument `List.of()` for an operation without one
    /// @return whether the call returned
    public boolean invoke(Operation operation, String object, Object argument, Callable<?> code)
            throws Exception {
        return call(() -> Switchboard.invoke(operation, object, argument, code));
    }

    /// Injects a fault.
    ///
    /// @param fault as in a file, but without a time: `isolation: { nodes: [raft1] }`
    public Injection inject(String fault) {
        var entry = "{ at: 0s, %s }".formatted(fault.strip().replaceFirst("(?s)^\\{(.*)}$", "$1"));
        return inject(
                Sketch.of(RecordCopier.in(planned, "faults", List.of(), "budget", Optional.empty()))
                        .fault(entry)
                        .scenario()
                        .faults()
                        .getFirst()
                        .fault());
    }

    private Injection inject(Fault fault) {
        int number = director.faults().count();
        step(it -> it.inject(fault));
        return () -> step(it -> it.act(() -> it.faults().heal(number)));
    }

    /// Crashes an entity, until it is [restarted][#restart].
    public void crash(String entity) {
        begun().entity(entity);
        inject(DirectedFaults.outage("crash", entity));
    }

    /// Lets an entity crash in the middle of a later `sync` or `work`.
    ///
    /// @param count 1 for the next one
    public void crashAtSync(String entity, int count) {
        board.entity(entity);
        step(it -> it.faults().crashAtSync(entity, count));
    }

    /// Heals the faults that keep only this entity down, and runs until it has started.
    public void restart(String entity) {
        step(it -> it.restart(entity));
    }

    /// Holds the selected messages when they arrive. Of the calls of `hold`, `drop` and `release`,
    /// the last that selects a message decides.
    public void hold(Predicate<SentMessage> messages) {
        decide(messages, Switchboard.Fate.HOLD);
    }

    /// Loses the selected messages: those that are held, and those that arrive from now on.
    public void drop(Predicate<SentMessage> messages) {
        decide(messages, Switchboard.Fate.DROP);
    }

    /// Lets the selected messages pass: those that are held in the order in which they were sent,
    /// and those that arrive from now on.
    public void release(Predicate<SentMessage> messages) {
        decide(messages, Switchboard.Fate.PASS);
    }

    private void decide(Predicate<SentMessage> messages, Switchboard.Fate fate) {
        if (messages instanceof Messages selection) {
            board.requireKnownParameters(selection, ParameterNames::of);
        }
        step(it -> it.act(() -> it.board().decide(messages, fate)));
    }

    /// The selected messages that are held or in flight, in the order in which they were sent.
    public List<SentMessage> underway(Predicate<SentMessage> messages) {
        begun().sendersOf(messages);
        return board.underway(messages);
    }

    /// Runs until the receiver has handled one message: the newest selected one that is under way,
    /// or else the next. It skips RPCs that have timed out. If the selection names senders, they
    /// fire their held timers until one has sent it.
    public void deliver(Predicate<SentMessage> messages) {
        deliver(messages, OptionalInt.empty(), false);
    }

    /// The same for an older message, even of an RPC that has timed out.
    ///
    /// @param newer how many selected messages under way were sent after it
    public void deliver(Predicate<SentMessage> messages, int newer) {
        deliver(messages, OptionalInt.of(newer), false);
    }

    /// As [#deliver(Predicate, int)], but a copy of the message stays held.
    public void duplicate(Predicate<SentMessage> messages, int newer) {
        deliver(messages, OptionalInt.of(newer), true);
    }

    private void deliver(Predicate<SentMessage> messages, OptionalInt newer, boolean keepsCopy) {
        step(it -> it.deliver(it.await(messages, newer), keepsCopy));
    }

    /// Loses one message, which is found as by [#deliver(Predicate, int)].
    public void lose(Predicate<SentMessage> messages, int newer) {
        step(it -> {
            var message = it.await(messages, OptionalInt.of(newer));
            it.act(() -> it.board().drop(message));
        });
    }

    /// Holds the timers of entities when they are due, including the timeouts of their waits.
    ///
    /// @param entities none means all
    public void holdTimers(String... entities) {
        step(it -> allIfNone(entities).forEach(it.board()::holdTimers));
    }

    /// Fires their held timers, and holds no further ones.
    public void releaseTimers(String... entities) {
        step(it -> it.act(() -> allIfNone(entities).forEach(it.board()::releaseTimers)));
    }

    private List<String> allIfNone(String... entities) {
        return entities.length > 0
                ? List.of(entities)
                : board.entities().stream().filter(it -> !it.equals(tester)).toList();
    }

    /// Holds the timers of an entity, and runs until it has fired the earliest one of a name.
    ///
    /// @param timer the method of a method reference, `in start` for a lambda in `start`, `sleep`,
    ///   `await`, or `timeout of read`
    public void fire(String entity, String timer) {
        step(it -> it.fire(entity, timer));
    }

    /// Heals all faults, releases all that is held, runs the rest of `chaos` and the later phases,
    /// and judges the run.
    public Run finish() {
        step(Director::release);
        isOver = true;
        var scenario = director.scenario();
        var replay =
                "%s.%s with -D%s=%s"
                        .formatted(
                                test.getClassName(),
                                test.getMethodName(),
                                SEEDS_PROPERTY,
                                planned.seed());
        var run = Run.of(scenario, new Run.Options(replay, ""), director::runToEnd);
        var details =
                EntityRerun.ofDirected(
                        planned,
                        scenario,
                        again -> {
                            again.board().adoptReferencesOf(board);
                            journal.forEach(it -> it.accept(again));
                        },
                        run.result().trace());
        return new Run(
                RecordCopier.in(
                        run.result(),
                        "entityDetails",
                        run.result().entityDetails().map(_ -> details)),
                run.remains());
    }

    /// Unless that was done, [finishes][#finish] the run.
    ///
    /// @throws AssertionError with the path of its report, if it has not held
    @Override
    public void close() {
        if (isOver) {
            return;
        }
        var run = finish();
        if (run.failure().isPresent() || run.held()) {
            run.mustHold();
            return;
        }
        try {
            var directory =
                    ResultFiles.claim(
                            ResultFiles.testDirectory(test.getClassName(), test.getMethodName()),
                            _ -> false);
            throw new AssertionError(
                    run.summary()
                            + "report: "
                            + new HtmlReport()
                                    .write(run.result(), directory)
                                    .toAbsolutePath()
                                    .toUri());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
