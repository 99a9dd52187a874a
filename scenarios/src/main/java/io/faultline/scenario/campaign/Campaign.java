package io.faultline.scenario.campaign;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Drives a batch of simulation runs, such as a seed search or a parameter sweep. A [Planner]
/// chooses the runs, an [Engine] executes them, and a [RunLog] stores their records. It ends when
/// the planner is done, the time budget is exhausted or it is interrupted.
///
/// Runs finish in any order and are logged as they finish. Logged runs are not repeated, so an
/// interrupted campaign can resume. The planner receives the results in plan order, up to the first
/// missing run, so the outcome does not depend on parallelism or resumption. Only a time budget
/// makes it vary.
public final class Campaign {

    /// Out-of-order records may fill a sixteenth of the heap; the rest are reread from the log.
    private static final long MAX_BUFFERED_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private final Planner planner;
    private final RunLog log;
    private final Engine engine;
    private final Optional<Duration> timeBudget;
    private final long startNanos = System.nanoTime();
    private final RecordBuffer buffer;
    private Round round;
    private long executedRuns;
    private boolean isInterrupted;
    private Consumer<RunRecord> observer = _ -> {};
    private Optional<Ending> stopReason = Optional.empty();

    /// Why a campaign ended.
    public enum Ending {
        /// Every planned run was executed.
        ALL("all seeds were run"),
        /// The requested number of failures was found.
        FAILURES("the requested number of failures was reached"),
        /// The requested number of seeds found nothing new.
        STABLE("the requested number of seeds found nothing new"),
        /// The time budget was exhausted.
        BUDGET("the time budget was exhausted"),
        /// No seed was run, since a [BaselineFailure] showed that none can test anything.
        BASELINE("the scenario fails even without faults"),
        /// It was interrupted.
        INTERRUPTED("interrupted");

        private final String description;

        Ending(String description) {
            this.description = description;
        }

        /// Describes the reason for reports.
        public String description() {
            return description;
        }
    }

    /// @param planner chooses the runs
    /// @param log holds the records of earlier runs and receives new ones
    /// @param engine executes the runs
    /// @param timeBudget the wall-clock time after which no more runs are started
    public Campaign(Planner planner, RunLog log, Engine engine, Optional<Duration> timeBudget) {
        this(planner, log, engine, timeBudget, new RecordBuffer(MAX_BUFFERED_BYTES));
    }

    Campaign(
            Planner planner,
            RunLog log,
            Engine engine,
            Optional<Duration> timeBudget,
            RecordBuffer buffer) {
        this.buffer = buffer;
        this.planner = planner;
        this.log = log;
        this.engine = engine;
        this.timeBudget = timeBudget;
        beginRound();
        deliverResults();
    }

    /// Shows each run that is executed from now on to an observer, as soon as it has finished.
    public synchronized void showTo(Consumer<RunRecord> observer) {
        this.observer = observer;
    }

    /// Executes all planned runs that are not in the log yet.
    ///
    /// @return why the campaign ended
    public Ending run() {
        for (var now = activeRound(); now.isPresent(); now = activeRound()) {
            engine.run(now.get(), this::onRecord);
            abandonRound(now.get());
        }
        var repetitions = lastRepetitions();
        if (repetitions.hasNext()) {
            engine.run(repetitions, this::onRecord);
        }
        return stopReason().orElseThrow();
    }

    /// Aborts the runs in progress and starts no more. May be called from any thread.
    public void interrupt() {
        startNoMoreRuns();
        engine.interrupt();
    }

    private synchronized void startNoMoreRuns() {
        isInterrupted = true;
        end(Ending.INTERRUPTED);
    }

    /// A round without new runs.
    private synchronized Round lastRepetitions() {
        planner.onLastResult();
        return new Round(List.of());
    }

    /// Returns why the campaign ended; empty while it continues.
    public synchronized Optional<Ending> stopReason() {
        return stopReason;
    }

    /// Counts the runs executed so far, excluding those that were already in the log.
    public synchronized long executedRuns() {
        return executedRuns;
    }

    /// Calls a reader of the planner's state while no results are delivered to the planner.
    public synchronized <T> T whilePaused(Supplier<T> look) {
        return look.get();
    }

    private synchronized Optional<Round> activeRound() {
        return Optional.of(round).filter(_ -> !isOver());
    }

    /// An engine that returns without finishing the round was interrupted externally.
    private synchronized void abandonRound(Round left) {
        if (left == round && stopReason.isEmpty()) {
            startNoMoreRuns();
        }
    }

    private void onRecord(RunRecord record) {
        if (log.has(record.cell(), record.seed())) {
            onRepetition(record);
            return;
        }
        // Once it is in the log, another thread may deliver it.
        keepUntilDue(record);
        log.append(planner.toLog(record));
        synchronized (this) {
            executedRuns++;
            observer.accept(record);
            deliverResults();
        }
    }

    private synchronized void keepUntilDue(RunRecord record) {
        var key = RunLog.Key.of(record);
        if (!buffer.isFull()
                || round.nextUndelivered().map(RunLog.Key::of).equals(Optional.of(key))) {
            buffer.add(record);
        }
    }

    /// A repetition with other events, as by another version, says nothing about the logged run.
    private void onRepetition(RunRecord repetition) {
        var logged = readRecord(RunLog.Key.of(repetition));
        if (!logged.fingerprint().equals(repetition.fingerprint())) {
            return;
        }
        var whole = logged.withMeasurementsOf(repetition);
        var line = planner.toLog(whole);
        if (logged.lacksMeasurements() && !line.lacksMeasurements()) {
            log.replace(line);
        }
        synchronized (this) {
            planner.onRepeated(whole);
        }
    }

    /// Delivers results to the planner in plan order, up to the first missing run.
    private void deliverResults() {
        while (stopReason.isEmpty() || stopReason.get() == Ending.BUDGET) {
            var due = round.nextUndelivered();
            if (due.isEmpty()) {
                beginRound();
                continue;
            }
            var key = RunLog.Key.of(due.get());
            if (!log.has(key.cell(), key.seed())) {
                return;
            }
            var whole = buffer.remove(key);
            var ending =
                    whole.isPresent()
                            ? planner.onWholeResult(whole.get())
                            : planner.onResult(() -> readRecord(key));
            ending.ifPresent(this::end);
            round.markDelivered();
        }
    }

    private void beginRound() {
        round = new Round(planner.nextRound());
        if (round.nextUndelivered().isEmpty()) {
            end(Ending.ALL);
        }
    }

    private RunRecord readRecord(RunLog.Key key) {
        return log.find(key.cell(), key.seed()).orElseThrow();
    }

    private boolean isOver() {
        if (isBudgetSpent()) {
            end(Ending.BUDGET);
        }
        return stopReason.isPresent();
    }

    private boolean isBudgetSpent() {
        return timeBudget.isPresent()
                && System.nanoTime() - startNanos >= timeBudget.get().toNanos();
    }

    private synchronized void end(Ending why) {
        if (stopReason.isEmpty()
                || stopReason.get() == Ending.BUDGET && why != Ending.INTERRUPTED) {
            stopReason = Optional.of(why);
        }
    }

    /// Two cursors over a round's tasks: the next to execute, and the next whose result is due. The
    /// planner's repetitions are executed first.
    private final class Round implements Iterator<Task> {
        private final Iterator<Task> tasksToRun;
        private final Iterator<Task> toDeliver;
        private Task next;
        private Task nextUndelivered;

        Round(Iterable<Task> tasks) {
            tasksToRun = tasks.iterator();
            toDeliver = tasks.iterator();
        }

        /// Returns the first task whose result the planner has not received, if any.
        Optional<Task> nextUndelivered() {
            if (nextUndelivered == null && toDeliver.hasNext()) {
                nextUndelivered = toDeliver.next();
            }
            return Optional.ofNullable(nextUndelivered);
        }

        void markDelivered() {
            nextUndelivered = null;
        }

        @Override
        public boolean hasNext() {
            synchronized (Campaign.this) {
                boolean isOver = isOver();
                if (isInterrupted || isBudgetSpent()) {
                    return false;
                }
                if (next == null) {
                    next = planner.nextRepetition().orElse(null);
                }
                while (next == null && !isOver && tasksToRun.hasNext()) {
                    var task = tasksToRun.next();
                    if (!log.has(task.cell(), task.seed())) {
                        next = task;
                    }
                }
                return next != null;
            }
        }

        /// Returns the task that `hasNext` announced, even if the campaign has ended since.
        @Override
        public Task next() {
            synchronized (Campaign.this) {
                if (next == null && !hasNext()) {
                    throw new NoSuchElementException();
                }
                var task = next;
                next = null;
                return task;
            }
        }
    }
}
