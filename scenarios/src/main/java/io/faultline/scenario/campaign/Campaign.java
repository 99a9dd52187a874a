package io.faultline.scenario.campaign;

import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Supplier;

/// Has an engine make the runs that a planner wants, until there are no more, enough is known, the
/// time is over or it is interrupted.
///
/// Runs are made in any order, and written down as they come. What is in the log is not run again,
/// so a campaign that was ended goes on where it was. The planner learns of the runs in the order
/// in which it planned them, up to the first that is still missing. So the same plan gives the same
/// results, on one core or many, in one go or resumed. Only a budget of time, which counts as far
/// as it goes, is another one every time.
public final class Campaign {

    /// Records that are kept in memory because one that was planned earlier is not there yet;
    /// further ones are read again from the log.
    private static final int KEPT = 1000;

    private final Planner planner;
    private final RunLog log;
    private final Engine engine;
    private final Optional<Duration> budget;
    private final long start = System.nanoTime();
    private final Map<RunLog.Key, RunRecord> waiting = new HashMap<>();
    private Round round;
    private long made;
    private Optional<Ending> ending = Optional.empty();

    /// Why a campaign ended.
    public enum Ending {
        /// Every run that was wanted was made.
        ALL("all seeds were run"),
        /// There were as many failures as were asked for.
        FAILURES("the requested number of failures was reached"),
        /// Nothing new came for as many seeds as were asked for.
        STABLE("the requested number of seeds found nothing new"),
        /// The time was over.
        BUDGET("the time budget was exhausted"),
        /// No seed was run, since a [Baseline] showed that none can test anything.
        BASELINE("the scenario fails even without faults"),
        /// It was interrupted.
        INTERRUPTED("interrupted");

        private final String sentence;

        Ending(String sentence) {
            this.sentence = sentence;
        }

        /// It in words.
        public String sentence() {
            return sentence;
        }
    }

    /// @param planner says what is run
    /// @param log what was run before, and where records are written
    /// @param engine makes the runs
    /// @param budget after how long no more runs are begun
    public Campaign(Planner planner, RunLog log, Engine engine, Optional<Duration> budget) {
        this.planner = planner;
        this.log = log;
        this.engine = engine;
        this.budget = budget;
        begin();
        learn();
    }

    /// Makes all runs that are wanted and have not been made yet.
    ///
    /// @return why it ended
    public Ending run() {
        for (var now = open(); now.isPresent(); now = open()) {
            engine.run(now.get(), this::take);
            giveUp(now.get());
        }
        return ending().orElseThrow();
    }

    /// Gives up what is being run, and makes no more runs. May be called from any thread.
    public void interrupt() {
        end(Ending.INTERRUPTED);
        engine.interrupt();
    }

    /// Why it ended; nothing as long as it goes on.
    public synchronized Optional<Ending> ending() {
        return ending;
    }

    /// How many runs were made so far, without those that were in the log.
    public synchronized long made() {
        return made;
    }

    /// Takes from the planner what it knows, while it learns nothing.
    public synchronized <T> T paused(Supplier<T> look) {
        return look.get();
    }

    private synchronized Optional<Round> open() {
        return Optional.of(round).filter(_ -> !isOver());
    }

    /// An engine that leaves runs out was interrupted, though not by this campaign.
    private synchronized void giveUp(Round left) {
        if (left == round) {
            end(Ending.INTERRUPTED);
        }
    }

    private void take(RunRecord record) {
        log.append(record);
        synchronized (this) {
            made++;
            if (waiting.size() < KEPT) {
                waiting.put(RunLog.Key.of(record), record);
            }
            learn();
        }
    }

    /// Has the planner learn what there is, in the order of its plan, up to the first run that is
    /// missing.
    private void learn() {
        while (ending.isEmpty() || ending.get() == Ending.BUDGET) {
            var due = round.due();
            if (due.isEmpty()) {
                begin();
                continue;
            }
            var key = new RunLog.Key(due.get().cell(), due.get().seed());
            var record = waiting.remove(key);
            if (record == null && !log.has(key.cell(), key.seed())) {
                return;
            }
            planner.learn(() -> record == null ? read(key) : record).ifPresent(this::end);
            round.learnt();
        }
    }

    private void begin() {
        round = new Round(planner.next());
        if (round.due().isEmpty()) {
            end(Ending.ALL);
        }
    }

    private RunRecord read(RunLog.Key key) {
        return log.find(key.cell(), key.seed()).orElseThrow();
    }

    private boolean isOver() {
        budget.filter(time -> System.nanoTime() - start >= time.toNanos())
                .ifPresent(_ -> end(Ending.BUDGET));
        return ending.isPresent();
    }

    private synchronized void end(Ending why) {
        if (ending.isEmpty() || ending.get() == Ending.BUDGET && why != Ending.INTERRUPTED) {
            ending = Optional.of(why);
        }
    }

    /// The tasks of a round that are still to be run, and how far the planner has learnt of it.
    private final class Round implements Iterator<Task> {
        private final Iterator<Task> toRun;
        private final Iterator<Task> toLearn;
        private Task next;
        private Task due;

        Round(Iterable<Task> tasks) {
            toRun = tasks.iterator();
            toLearn = tasks.iterator();
        }

        /// The first of which the planner has not learnt; nothing if it has learnt of all.
        Optional<Task> due() {
            if (due == null && toLearn.hasNext()) {
                due = toLearn.next();
            }
            return Optional.ofNullable(due);
        }

        void learnt() {
            due = null;
        }

        @Override
        public boolean hasNext() {
            synchronized (Campaign.this) {
                if (isOver()) {
                    return false;
                }
                while (next == null && toRun.hasNext()) {
                    var task = toRun.next();
                    if (!log.has(task.cell(), task.seed())) {
                        next = task;
                    }
                }
                return next != null;
            }
        }

        /// Gives out what it has announced, even if the campaign has ended since.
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
