package io.faultline.substitute.postgres;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Coordinates all sessions of one database in the PostgreSQL substitute. It runs their statements
/// one at a time, handles lock waits and deadlock detection, and makes each commit durable in the
/// redo log before it becomes visible.
final class SharedDatabase {

    /// The SQLSTATE of an I/O error, after which the connection is closed.
    static final String IO_ERROR = "58030";

    private static final long DEADLOCK_TIMEOUT = Duration.ofSeconds(1).toNanos();

    private final String name;
    private final RedoLog log;
    private final AdvisoryLocks advisoryLocks = new AdvisoryLocks();
    private final List<SqlSession> sessions = new ArrayList<>();

    /// The wait-for graph: for each waiting session, the sessions that may hold its lock.
    private final Map<SqlSession, List<SqlSession>> waiting = new LinkedHashMap<>();

    /// Guards all state. It is not held during `fsync`, so a slow disk does not stall readers.
    private final ReentrantLock turn = new ReentrantLock(true);

    private final Condition released = turn.newCondition();

    /// Orders commits and guards the log. It is taken before [#turn].
    private final ReentrantLock committing = new ReentrantLock(true);

    /// Null until it is recovered from the log.
    private H2Engine engine;

    SharedDatabase(String name, RedoLog log) {
        this.name = name;
        this.log = log;
    }

    String name() {
        return name;
    }

    AdvisoryLocks advisoryLocks() {
        return advisoryLocks;
    }

    H2Engine engine() {
        if (engine == null) {
            throw new SqlError(IO_ERROR, "the database system is in recovery mode");
        }
        return engine;
    }

    boolean isCurrent(H2Engine other) {
        return engine == other;
    }

    <T> T inTurn(Supplier<T> action) {
        turn.lock();
        try {
            return action.get();
        } finally {
            turn.unlock();
        }
    }

    void doInTurn(Runnable action) {
        inTurn(() -> {
            action.run();
            return null;
        });
    }

    void join(SqlSession session) {
        if (inTurn(() -> engine == null)) {
            whileCommitting(() -> {
                if (engine == null) {
                    reload();
                }
            });
        }
        doInTurn(() -> sessions.add(session));
    }

    void leave(SqlSession session) {
        sessions.remove(session);
        advisoryLocks.releaseAll(session, false);
        wakeWaitersOf(session);
    }

    List<SqlSession> others(SqlSession session) {
        return sessions.stream().filter(other -> other != session && other.isActive()).toList();
    }

    /// Repeats an attempt until no lock blocks it.
    <T> T run(SqlSession session, Supplier<T> attempt) {
        return inTurn(() -> {
            while (true) {
                try {
                    return attempt.get();
                } catch (Blocked blocked) {
                    await(session, blocked);
                }
            }
        });
    }

    private void await(SqlSession session, Blocked blocked) {
        var holders =
                sessions.stream()
                        .filter(it -> it != session && it.h2() != null && blocked.mayBeHeldBy(it))
                        .toList();
        if (holders.isEmpty()) {
            throw SqlError.unsupported("this statement (H2 reports a lock that has no holder)");
        }
        long timeout = session.settings().timeout("lock_timeout").toNanos();
        long start = System.nanoTime();
        waiting.put(session, holders);
        try {
            long check = DEADLOCK_TIMEOUT;
            while (waiting.containsKey(session)) {
                long waited = System.nanoTime() - start;
                if (timeout > 0 && waited >= timeout) {
                    throw new SqlError("55P03", "canceling statement due to lock timeout");
                }
                if (waited >= check) {
                    if (isDeadlocked(session)) {
                        throw new SqlError("40P01", "deadlock detected");
                    }
                    check = waited + DEADLOCK_TIMEOUT;
                }
                pause(session, (timeout > 0 ? Math.min(timeout, check) : check) - waited);
            }
        } finally {
            waiting.remove(session);
        }
    }

    /// Lets other sessions run for at most this time, unless the statement is cancelled.
    void pause(SqlSession session, long nanos) {
        try {
            released.awaitNanos(Math.min(nanos, session.nanosLeft()));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Whether everyone who could end its wait is waiting too, and someone waits for it.
    private boolean isDeadlocked(SqlSession session) {
        var reached = new HashSet<SqlSession>();
        var next = new ArrayDeque<>(waiting.get(session));
        while (!next.isEmpty()) {
            var holder = next.remove();
            if (!waiting.containsKey(holder)) {
                return false;
            }
            if (reached.add(holder)) {
                next.addAll(waiting.get(holder));
            }
        }
        return reached.contains(session);
    }

    void wakeWaitersOf(SqlSession session) {
        if (waiting.values().removeIf(holders -> holders.contains(session))) {
            released.signalAll();
        }
    }

    /// Has waiting statements check whether they were cancelled.
    void wakeAll() {
        doInTurn(released::signalAll);
    }

    /// Makes a transaction durable, and only then visible.
    void commit(SqlSession session, OpenTransaction transaction) {
        whileCommitting(() -> {
            var record =
                    inTurn(() -> {
                        session.checkCurrent();
                        transaction.validate();
                        if (transaction.hasEscaped()) {
                            engine.forgetLoggedSequences();
                        }
                        return transaction.redoRecord(
                                RedoEntries.sequences(engine.movedSequences()));
                    });
            try {
                if (record.length > 0) {
                    log.append(record);
                }
            } catch (IOException e) {
                throw panic(e);
            }
            doInTurn(() -> {
                others(session)
                        .forEach(other -> other.transaction().committedConcurrently(transaction));
                session.finish(true);
            });
        });
    }

    /// Rolls back a transaction with DDL, by replacing the engine with the log's state.
    void undoDefinitions(SqlSession session) {
        whileCommitting(() -> {
            if (isCurrent(session.h2().engine())) {
                reload();
            }
        });
    }

    private void reload() {
        try {
            var records = log.recover();
            doInTurn(() -> replace(new H2Engine(records)));
        } catch (IOException e) {
            throw panic(e);
        }
    }

    private void replace(H2Engine other) {
        if (engine != null) {
            engine.retire();
        }
        engine = other;
        waiting.clear();
        released.signalAll();
    }

    /// Like PostgreSQL, drops all connections and recovers from the log.
    private SqlError panic(IOException e) {
        System.err.println(
                "PANIC: could not write the redo log of " + name + ": " + e.getMessage());
        doInTurn(() -> {
            replace(null);
            sessions.forEach(SqlSession::terminate);
        });
        return new SqlError(IO_ERROR, "could not write to the log: " + e.getMessage());
    }

    private void whileCommitting(Runnable action) {
        committing.lock();
        try {
            action.run();
        } finally {
            committing.unlock();
        }
    }
}
