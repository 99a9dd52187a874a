package io.faultline.scenario.campaign;

import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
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

    /// The maximum number of out-of-order records kept in memory; the rest are reread from the log.
    private static final int MAX_BUFFERED_RECORDS = 1000;

    private final Planner planner;
    private final RunLog log;
    private final Engine engine;
    private final Optional<Duration> timeBudget;
    private final long startNanos = System.nanoTime();
    private final Map<RunLog.Key, RunRecord> bufferedRecords = new HashMap<>();
    private Round round;
    private long executedRuns;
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
        return stopReason().orElseThrow();
    }

    /// Aborts the runs in progress and starts no more. May be called from any thread.
    public void interrupt() {
        end(Ending.INTERRUPTED);
        engine.interrupt();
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
        if (left == round) {
            end(Ending.INTERRUPTED);
        }
    }

    private void onRecord(RunRecord record) {
        log.append(record);
        synchronized (this) {
            executedRuns++;
            observer.accept(record);
            if (bufferedRecords.size() < MAX_BUFFERED_RECORDS) {
                bufferedRecords.put(RunLog.Key.of(record), record);
            }
            deliverResults();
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
            var key = new RunLog.Key(due.get().cell(), due.get().seed());
            var record = bufferedRecords.remove(key);
            if (record == null && !log.has(key.cell(), key.seed())) {
                return;
            }
            planner.onResult(() -> record == null ? readRecord(key) : record).ifPresent(this::end);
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
        timeBudget
                .filter(time -> System.nanoTime() - startNanos >= time.toNanos())
                .ifPresent(_ -> end(Ending.BUDGET));
        return stopReason.isPresent();
    }

    private synchronized void end(Ending why) {
        if (stopReason.isEmpty()
                || stopReason.get() == Ending.BUDGET && why != Ending.INTERRUPTED) {
            stopReason = Optional.of(why);
        }
    }

    /// Two cursors over a round's tasks: the next to execute, and the next whose result is due.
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
                if (isOver()) {
                    return false;
                }
                while (next == null && tasksToRun.hasNext()) {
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
