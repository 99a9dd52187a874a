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
    static final String IO_ERROR_SQLSTATE = "58030";

    private static final long DEADLOCK_TIMEOUT = Duration.ofSeconds(1).toNanos();

    private final String name;
    private final RedoLog redoLog;
    private final AdvisoryLocks advisoryLocks = new AdvisoryLocks();
    private final List<SqlSession> sessions = new ArrayList<>();

    /// The wait-for graph: for each waiting session, the sessions that may hold its lock.
    private final Map<SqlSession, List<SqlSession>> waitForGraph = new LinkedHashMap<>();

    /// Guards all state. It is not held during `fsync`, so a slow disk does not stall readers.
    private final ReentrantLock stateLock = new ReentrantLock(true);

    private final Condition lockReleased = stateLock.newCondition();

    /// Orders commits and guards the log. It is taken before [#stateLock].
    private final ReentrantLock commitLock = new ReentrantLock(true);

    /// Null until it is recovered from the log.
    private H2Engine engine;

    SharedDatabase(String name, RedoLog redoLog) {
        this.name = name;
        this.redoLog = redoLog;
    }

    String name() {
        return name;
    }

    AdvisoryLocks advisoryLocks() {
        return advisoryLocks;
    }

    H2Engine engine() {
        if (engine == null) {
            throw new SqlError(IO_ERROR_SQLSTATE, "the database system is in recovery mode");
        }
        return engine;
    }

    boolean isCurrentEngine(H2Engine other) {
        return engine == other;
    }

    <T> T callWithLock(Supplier<T> action) {
        stateLock.lock();
        try {
            return action.get();
        } finally {
            stateLock.unlock();
        }
    }

    void runWithLock(Runnable action) {
        callWithLock(() -> {
            action.run();
            return null;
        });
    }

    void addSession(SqlSession session) {
        if (callWithLock(() -> engine == null)) {
            withCommitLock(() -> {
                if (engine == null) {
                    reloadFromRedoLog();
                }
            });
        }
        runWithLock(() -> sessions.add(session));
    }

    void removeSession(SqlSession session) {
        sessions.remove(session);
        advisoryLocks.releaseAll(session, false);
        wakeWaitersOf(session);
    }

    List<SqlSession> otherSessions(SqlSession session) {
        return sessions.stream()
                .filter(other -> other != session && other.isInActiveTransaction())
                .toList();
    }

    /// Repeats an attempt until no lock blocks it.
    <T> T run(SqlSession session, Supplier<T> attempt) {
        return callWithLock(() -> {
            while (true) {
                try {
                    return attempt.get();
                } catch (Blocked blocked) {
                    awaitLockRelease(session, blocked);
                }
            }
        });
    }

    private void awaitLockRelease(SqlSession session, Blocked blocked) {
        var holders =
                sessions.stream()
                        .filter(it ->
                                it != session
                                        && it.engineSession() != null
                                        && blocked.mayBeHeldBy(it))
                        .toList();
        if (holders.isEmpty()) {
            throw SqlError.unsupported("this statement (H2 reports a lock that has no holder)");
        }
        long timeout = session.settings().timeout("lock_timeout").toNanos();
        long start = System.nanoTime();
        waitForGraph.put(session, holders);
        try {
            long check = DEADLOCK_TIMEOUT;
            while (waitForGraph.containsKey(session)) {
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
                yieldToOtherSessions(
                        session, (timeout > 0 ? Math.min(timeout, check) : check) - waited);
            }
        } finally {
            waitForGraph.remove(session);
        }
    }

    /// Lets other sessions run for at most this time, unless the statement is cancelled.
    void yieldToOtherSessions(SqlSession session, long nanos) {
        try {
            lockReleased.awaitNanos(Math.min(nanos, session.nanosUntilStatementTimeout()));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Whether everyone who could end its wait is waiting too, and someone waits for it.
    private boolean isDeadlocked(SqlSession session) {
        var reached = new HashSet<SqlSession>();
        var next = new ArrayDeque<>(waitForGraph.get(session));
        while (!next.isEmpty()) {
            var holder = next.remove();
            if (!waitForGraph.containsKey(holder)) {
                return false;
            }
            if (reached.add(holder)) {
                next.addAll(waitForGraph.get(holder));
            }
        }
        return reached.contains(session);
    }

    void wakeWaitersOf(SqlSession session) {
        if (waitForGraph.values().removeIf(holders -> holders.contains(session))) {
            lockReleased.signalAll();
        }
    }

    /// Has waiting statements check whether they were cancelled.
    void wakeAll() {
        runWithLock(lockReleased::signalAll);
    }

    /// Makes a transaction durable, and only then visible.
    void commit(SqlSession session, OpenTransaction transaction) {
        withCommitLock(() -> {
            var record =
                    callWithLock(() -> {
                        session.checkEngineIsCurrent();
                        transaction.validateSerializable();
                        if (transaction.wasCommittedByDdl()) {
                            engine.forgetLoggedSequences();
                        }
                        return transaction.encodeRedoRecord(
                                RedoEntries.encodeSequences(engine.takeChangedSequences()));
                    });
            try {
                if (record.length > 0) {
                    redoLog.append(record);
                }
            } catch (IOException e) {
                throw panic(e);
            }
            runWithLock(() -> {
                otherSessions(session)
                        .forEach(other -> other.transaction().recordConcurrentCommit(transaction));
                session.endTransaction(true);
            });
        });
    }

    /// Rolls back a transaction with DDL, by replacing the engine with the log's state.
    void rollBackDdl(SqlSession session) {
        withCommitLock(() -> {
            if (isCurrentEngine(session.engineSession().engine())) {
                reloadFromRedoLog();
            }
        });
    }

    private void reloadFromRedoLog() {
        try {
            var records = redoLog.recover();
            runWithLock(() -> replaceEngine(new H2Engine(records)));
        } catch (IOException e) {
            throw panic(e);
        }
    }

    private void replaceEngine(H2Engine other) {
        if (engine != null) {
            engine.closeAdminSession();
        }
        engine = other;
        waitForGraph.clear();
        lockReleased.signalAll();
    }

    /// Like PostgreSQL, drops all connections and recovers from the log.
    private SqlError panic(IOException e) {
        System.err.println(
                "PANIC: could not write the redo log of " + name + ": " + e.getMessage());
        runWithLock(() -> {
            replaceEngine(null);
            sessions.forEach(SqlSession::terminate);
        });
        return new SqlError(IO_ERROR_SQLSTATE, "could not write to the log: " + e.getMessage());
    }

    private void withCommitLock(Runnable action) {
        commitLock.lock();
        try {
            action.run();
        } finally {
            commitLock.unlock();
        }
    }
}
