package io.faultline.substitute.postgres;

import io.faultline.substitute.postgres.StatementResult.Field;

import org.h2.mvstore.db.MVTable;
import org.h2.table.Table;
import org.h2.util.TimeZoneProvider;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The server-side state of one client connection to the PostgreSQL substitute. It dispatches the
/// statements, holds the session's settings, and follows PostgreSQL's rules for beginning, aborting
/// and ending transactions.
final class SqlSession {

    private static final Set<String> DATA_STATEMENT_KEYWORDS =
            Set.of(
                    "select",
                    "with",
                    "values",
                    "table",
                    "insert",
                    "update",
                    "delete",
                    "merge",
                    "truncate");

    private final SharedDatabase database;
    private final String user;
    private final int id;
    private final Runnable disconnect;
    private final SessionSettings settings = new SessionSettings();

    private EngineSession h2;
    private OpenTransaction transaction;
    private boolean isInBlock;
    private boolean hasFailed;
    private String zone = "";
    private long statementStart;
    private Duration sleep = Duration.ZERO;
    private volatile boolean isCancelled;

    SqlSession(SharedDatabase database, String user, int id, Runnable disconnect) {
        this.database = database;
        this.user = user;
        this.id = id;
        this.disconnect = disconnect;
    }

    SharedDatabase database() {
        return database;
    }

    String user() {
        return user;
    }

    int id() {
        return id;
    }

    SessionSettings settings() {
        return settings;
    }

    EngineSession h2() {
        return h2;
    }

    OpenTransaction transaction() {
        return transaction;
    }

    void open() {
        database.addSession(this);
        database.runWithLock(this::attachToCurrentEngine);
    }

    /// Whether it is in a transaction on the database's current engine.
    boolean isActive() {
        return transaction != null && database.isCurrentEngine(h2.engine());
    }

    boolean isInBlock() {
        return isInBlock;
    }

    boolean hasFailed() {
        return hasFailed;
    }

    /// The status that `ReadyForQuery` reports.
    char status() {
        return hasFailed ? 'E' : isInBlock ? 'T' : 'I';
    }

    StatementResult execute(Clause statement, List<BoundValue> parameters) {
        prepareFor(statement);
        if (isDataStatement(statement)) {
            var data = new DataStatement(this, statement, parameters);
            var result =
                    database.run(
                            this,
                            () ->
                                    runAtomically(
                                            statement, data.tablesWrittenOnly(), data::execute));
            sleep();
            return result;
        }
        if (SchemaStatement.isDdl(statement)) {
            return executeDdl(statement);
        }
        return new ControlStatement(this, statement).execute();
    }

    /// The columns of its result; empty if it returns no rows.
    List<Field> describe(Clause statement, List<BoundValue> parameters) {
        prepareFor(statement);
        return isDataStatement(statement)
                ? database.run(
                        this,
                        () ->
                                runAtomically(
                                        statement,
                                        Set.of(),
                                        new DataStatement(this, statement, parameters)::describe))
                : new ControlStatement(this, statement).describe();
    }

    private static boolean isDataStatement(Clause statement) {
        return statement.get(0).isParentheses()
                || DATA_STATEMENT_KEYWORDS.contains(statement.get(0).text());
    }

    private void prepareFor(Clause statement) {
        if (hasFailed && !ControlStatement.endsTransaction(statement)) {
            throw new SqlError(
                    "25P02",
                    "current transaction is aborted, commands ignored until end of transaction"
                            + " block");
        }
        if (transaction == null) {
            database.runWithLock(() -> transaction = new OpenTransaction());
        }
        statementStart = System.nanoTime();
        isCancelled = false;
        sleep = Duration.ZERO;
    }

    /// Runs a statement atomically, and records what it changed.
    ///
    /// @param unread tables that it names but does not read
    private <T> T runAtomically(Clause statement, Set<String> unread, Supplier<T> body) {
        var read = new HashSet<>(beginStatement(statement));
        read.removeAll(unread);
        var mark = h2.mark();
        try {
            T result = ScopedValue.where(SqlFunctions.CURRENT_SESSION, this).call(body::get);
            transaction.tablesRead(read);
            recordChanges(h2.changesSince(mark));
            return result;
        } catch (RuntimeException e) {
            h2.rollbackTo(mark);
            if (e instanceof SqlError error && error.sqlState().equals("23505")) {
                // PostgreSQL reports a duplicate that an earlier read missed as a failure to
                // serialize.
                transaction.checkReads();
            }
            throw e;
        }
    }

    private void recordChanges(List<RowChange> rows) {
        rows.forEach(transaction::checkUnchanged);
        var changes = rows.stream().filter(RowChange::isWrite).toList();
        if (changes.isEmpty()) {
            return;
        }
        var writes = WriteSet.of(changes, h2.h2());
        if (writes.hasKeys()) {
            blockIfConflicting(other -> other.breaksForeignKeyWith(writes));
        }
        transaction.recordWrite(RedoEntries.encodeRows(changes), writes);
    }

    private void blockIfConflicting(Predicate<OpenTransaction> conflicts) {
        for (var other : database.otherSessions(this)) {
            if (conflicts.test(other.transaction)) {
                throw new Blocked(other::equals);
            }
        }
    }

    /// Readies H2 for a statement.
    ///
    /// @return the tables that the statement may use
    private Set<String> beginStatement(Clause statement) {
        attachToCurrentEngine();
        if (!transaction.hasStarted()) {
            transaction.startWithIsolation(settings.show(SessionSettings.ISOLATION));
            // A savepoint may already have begun H2's transaction, which has no changes yet.
            h2.begin(transaction.keepsSnapshot());
        }
        h2.setSearchPath(settings.searchPath(user));
        if (!zone.equals(settings.show("timezone"))) {
            zone = settings.show("timezone");
            h2.h2().setTimeZone(TimeZoneProvider.ofId(settings.zone().getId()));
        }
        var names = namesIn(statement);
        blockIfConflicting(other -> other.locksAnyOf(names));
        if (names.contains("nextval") || names.contains("setval")) {
            transaction.markSequencesUsed();
        }
        var tables = tablesAmong(names);
        transaction.tablesReferenced(tables);
        return tables;
    }

    private static Set<String> namesIn(Clause statement) {
        var names = new HashSet<String>();
        statement.walk(token -> {
            if (token.isName()) {
                names.add(token.text());
            }
        });
        return names;
    }

    /// A view may read any table.
    private Set<String> tablesAmong(Set<String> names) {
        var all = h2.engine().tables();
        boolean hasView =
                all.stream()
                        .anyMatch(it -> !(it instanceof MVTable) && names.contains(it.getName()));
        return all.stream()
                .map(Table::getName)
                .filter(name -> hasView || names.contains(name))
                .collect(Collectors.toSet());
    }

    private StatementResult executeDdl(Clause statement) {
        var definition = new SchemaStatement(statement, new Dialect(this, List.of()));
        checkWritable(definition.commandTag());
        for (var sql : database.callWithLock(definition::translate)) {
            database.run(
                    this,
                    () -> {
                        beginStatement(statement);
                        if (h2.holdsLocks()) {
                            transaction.markCommittedByDdl();
                        }
                        var redo =
                                ScopedValue.where(SqlFunctions.CURRENT_SESSION, this)
                                        .call(() -> h2.executeDdl(sql));
                        if (redo.isPresent()) {
                            transaction.markCommittedByDdl();
                            transaction.tablesReferenced(tablesAmong(namesIn(statement)));
                            transaction.recordWrite(redo.get(), WriteSet.EMPTY);
                        }
                        return redo;
                    });
        }
        return StatementResult.of(definition.commandTag());
    }

    void checkWritable(String command) {
        if (settings.isReadOnly()) {
            throw new SqlError(
                    "25006", "cannot execute " + command + " in a read-only transaction");
        }
    }

    /// Follows the database to a new engine, if the transaction has nothing in the old one.
    private void attachToCurrentEngine() {
        var engine = database.engine();
        if (h2 == null || h2.engine() != engine) {
            if (transaction != null
                    && transaction.hasStarted()
                    && (h2.holdsLocks()
                            || transaction.wasCommittedByDdl()
                            || transaction.keepsSnapshot())) {
                checkEngineIsCurrent();
            }
            if (h2 != null) {
                h2.close();
            }
            h2 = engine.connect();
            zone = "";
        }
    }

    void checkEngineIsCurrent() {
        if (h2.engine() != database.engine()) {
            throw SqlError.serializationFailure("a concurrent rollback of DDL");
        }
    }

    void sleepAfterStatement(Duration duration) {
        sleep = sleep.plus(duration);
    }

    private void sleep() {
        long end = System.nanoTime() + sleep.toNanos();
        while (sleep.isPositive() && end - System.nanoTime() > 0) {
            database.runWithLock(() -> database.pause(this, end - System.nanoTime()));
        }
    }

    /// How long the current statement may still wait.
    ///
    /// @throws SqlError if it was cancelled or has timed out
    long nanosLeft() {
        long timeout = settings.timeout("statement_timeout").toNanos();
        long left = timeout == 0 ? Long.MAX_VALUE : statementStart + timeout - System.nanoTime();
        if (isCancelled || left <= 0) {
            throw new SqlError(
                    "57014",
                    "canceling statement due to "
                            + (isCancelled ? "user request" : "statement timeout"));
        }
        return left;
    }

    void cancel() {
        isCancelled = true;
        database.wakeAll();
    }

    void terminate() {
        isCancelled = true;
        disconnect.run();
    }

    void begin() {
        isInBlock = true;
    }

    void savepoint(String name) {
        database.runWithLock(() -> {
            attachToCurrentEngine();
            transaction.addSavepoint(name, h2.mark());
        });
    }

    void rollbackTo(String name) {
        database.runWithLock(() -> {
            checkEngineIsCurrent();
            transaction.rollbackTo(name, h2);
            database.wakeWaitersOf(this);
        });
        hasFailed = false;
    }

    /// Commits the statements since the last call, unless they are in a transaction block.
    void sync() {
        if (!isInBlock && transaction != null) {
            commit();
        }
    }

    /// If it fails, the caller must call [#abortAfterError].
    void commit() {
        isInBlock = false;
        if (transaction.needsLogging()) {
            database.commit(this, transaction);
        } else {
            database.runWithLock(() -> endTransaction(true));
        }
    }

    void rollback() {
        isInBlock = false;
        hasFailed = false;
        abort();
    }

    /// Aborts the transaction after an error. Its locks are released at once, but a block refuses
    /// statements until the client ends it.
    void abortAfterError() {
        hasFailed = isInBlock;
        if (isInBlock && transaction != null && transaction.hasSavepoints()) {
            database.runWithLock(() -> {
                transaction.abortSubtransaction(h2);
                database.wakeWaitersOf(this);
            });
        } else {
            abort();
        }
    }

    private void abort() {
        if (transaction != null) {
            try {
                if (transaction.wasCommittedByDdl()) {
                    database.rollBackDdl(this);
                }
            } finally {
                database.runWithLock(() -> endTransaction(false));
            }
        }
    }

    /// Ends the transaction in H2, and releases its locks.
    void endTransaction(boolean isCommitted) {
        if (isCommitted) {
            h2.commit();
        } else {
            h2.rollback();
        }
        transaction = null;
        settings.endTransaction(isCommitted);
        database.advisoryLocks().releaseAll(this, true);
        database.wakeWaitersOf(this);
    }

    void close() {
        try {
            abort();
        } finally {
            database.runWithLock(() -> {
                database.removeSession(this);
                if (h2 != null) {
                    h2.close();
                }
            });
        }
    }
}
