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
    private final Runnable disconnectCallback;
    private final SessionSettings settings = new SessionSettings();

    private EngineSession engineSession;
    private OpenTransaction transaction;
    private boolean isInTransactionBlock;
    private boolean hasFailedTransaction;
    private String appliedTimeZone = "";
    private long statementStartNanos;
    private Duration deferredSleep = Duration.ZERO;
    private volatile boolean isCancelled;

    SqlSession(SharedDatabase database, String user, int id, Runnable disconnectCallback) {
        this.database = database;
        this.user = user;
        this.id = id;
        this.disconnectCallback = disconnectCallback;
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

    EngineSession engineSession() {
        return engineSession;
    }

    OpenTransaction transaction() {
        return transaction;
    }

    void open() {
        database.addSession(this);
        database.runWithLock(this::attachToCurrentEngine);
    }

    /// Whether it is in a transaction on the database's current engine.
    boolean isInActiveTransaction() {
        return transaction != null && database.isCurrentEngine(engineSession.engine());
    }

    boolean isInTransactionBlock() {
        return isInTransactionBlock;
    }

    boolean hasFailedTransaction() {
        return hasFailedTransaction;
    }

    /// The status that `ReadyForQuery` reports.
    char transactionStatus() {
        return hasFailedTransaction ? 'E' : isInTransactionBlock ? 'T' : 'I';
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
            deferredSleep();
            return result;
        }
        if (SchemaStatement.isDdl(statement)) {
            return executeDdl(statement);
        }
        return new ControlStatement(this, statement).execute();
    }

    /// The columns of its result; empty if it returns no rows.
    List<Field> describeColumns(Clause statement, List<BoundValue> parameters) {
        prepareFor(statement);
        return isDataStatement(statement)
                ? database.run(
                        this,
                        () ->
                                runAtomically(
                                        statement,
                                        Set.of(),
                                        new DataStatement(this, statement, parameters)
                                                ::describeColumns))
                : new ControlStatement(this, statement).describeColumns();
    }

    private static boolean isDataStatement(Clause statement) {
        return statement.get(0).isParentheses()
                || DATA_STATEMENT_KEYWORDS.contains(statement.get(0).text());
    }

    private void prepareFor(Clause statement) {
        if (hasFailedTransaction && !ControlStatement.endsTransaction(statement)) {
            throw new SqlError(
                    "25P02",
                    "current transaction is aborted, commands ignored until end of transaction"
                            + " block");
        }
        if (transaction == null) {
            database.runWithLock(() -> transaction = new OpenTransaction());
        }
        statementStartNanos = System.nanoTime();
        isCancelled = false;
        deferredSleep = Duration.ZERO;
    }

    /// Runs a statement atomically, and records what it changed.
    ///
    /// @param unread tables that it names but does not read
    private <T> T runAtomically(Clause statement, Set<String> unread, Supplier<T> body) {
        var read = new HashSet<>(beginStatement(statement));
        read.removeAll(unread);
        var mark = engineSession.markPosition();
        try {
            T result = ScopedValue.where(SqlFunctions.CURRENT_SESSION, this).call(body::get);
            transaction.tablesRead(read);
            recordChanges(engineSession.changesSince(mark));
            return result;
        } catch (RuntimeException e) {
            engineSession.rollbackTo(mark);
            if (e instanceof SqlError error && error.sqlState().equals("23505")) {
                // PostgreSQL reports a duplicate that an earlier read missed as a failure to
                // serialize.
                transaction.checkSerializableReads();
            }
            throw e;
        }
    }

    private void recordChanges(List<RowChange> rows) {
        rows.forEach(transaction::checkRowUnchanged);
        var changes = rows.stream().filter(RowChange::isWrite).toList();
        if (changes.isEmpty()) {
            return;
        }
        var writes = WriteSet.of(changes, engineSession.h2Session());
        if (writes.affectsForeignKeys()) {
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
        if (!transaction.hasFixedIsolationLevel()) {
            transaction.startWithIsolation(settings.show(SessionSettings.ISOLATION_PARAMETER));
            // A savepoint may already have begun H2's transaction, which has no changes yet.
            engineSession.begin(transaction.keepsSnapshot());
        }
        engineSession.setSearchPath(settings.searchPath(user));
        if (!appliedTimeZone.equals(settings.show("timezone"))) {
            appliedTimeZone = settings.show("timezone");
            engineSession.h2Session().setTimeZone(TimeZoneProvider.ofId(settings.zone().getId()));
        }
        var names = namesIn(statement);
        blockIfConflicting(other -> other.holdsDdlLockOnAnyOf(names));
        if (names.contains("nextval") || names.contains("setval")) {
            transaction.markSequencesUsed();
        }
        var tables = tablesAmong(names);
        transaction.tablesReferenced(tables);
        return tables;
    }

    private static Set<String> namesIn(Clause statement) {
        var names = new HashSet<String>();
        statement.forEachToken(token -> {
            if (token.isName()) {
                names.add(token.text());
            }
        });
        return names;
    }

    /// A view may read any table.
    private Set<String> tablesAmong(Set<String> names) {
        var all = engineSession.engine().tables();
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
                        if (engineSession.holdsLocks()) {
                            transaction.markCommittedByDdl();
                        }
                        var redo =
                                ScopedValue.where(SqlFunctions.CURRENT_SESSION, this)
                                        .call(() -> engineSession.executeDdl(sql));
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
        if (engineSession == null || engineSession.engine() != engine) {
            if (transaction != null
                    && transaction.hasFixedIsolationLevel()
                    && (engineSession.holdsLocks()
                            || transaction.wasCommittedByDdl()
                            || transaction.keepsSnapshot())) {
                checkEngineIsCurrent();
            }
            if (engineSession != null) {
                engineSession.close();
            }
            engineSession = engine.connect();
            appliedTimeZone = "";
        }
    }

    void checkEngineIsCurrent() {
        if (engineSession.engine() != database.engine()) {
            throw SqlError.serializationFailure("a concurrent rollback of DDL");
        }
    }

    void sleepAfterStatement(Duration duration) {
        deferredSleep = deferredSleep.plus(duration);
    }

    private void deferredSleep() {
        long end = System.nanoTime() + deferredSleep.toNanos();
        while (deferredSleep.isPositive() && end - System.nanoTime() > 0) {
            database.runWithLock(
                    () -> database.yieldToOtherSessions(this, end - System.nanoTime()));
        }
    }

    /// How long the current statement may still wait.
    ///
    /// @throws SqlError if it was cancelled or has timed out
    long nanosUntilStatementTimeout() {
        long timeout = settings.timeout("statement_timeout").toNanos();
        long left =
                timeout == 0 ? Long.MAX_VALUE : statementStartNanos + timeout - System.nanoTime();
        if (isCancelled || left <= 0) {
            throw new SqlError(
                    "57014",
                    "canceling statement due to "
                            + (isCancelled ? "user request" : "statement timeout"));
        }
        return left;
    }

    void cancelStatement() {
        isCancelled = true;
        database.wakeAll();
    }

    void terminate() {
        isCancelled = true;
        disconnectCallback.run();
    }

    void begin() {
        isInTransactionBlock = true;
    }

    void savepoint(String name) {
        database.runWithLock(() -> {
            attachToCurrentEngine();
            transaction.addSavepoint(name, engineSession.markPosition());
        });
    }

    void rollbackTo(String name) {
        database.runWithLock(() -> {
            checkEngineIsCurrent();
            transaction.rollbackTo(name, engineSession);
            database.wakeWaitersOf(this);
        });
        hasFailedTransaction = false;
    }

    /// Commits the statements since the last call, unless they are in a transaction block.
    void commitImplicitTransaction() {
        if (!isInTransactionBlock && transaction != null) {
            commit();
        }
    }

    /// If it fails, the caller must call [#abortAfterError].
    void commit() {
        isInTransactionBlock = false;
        if (transaction.needsLogging()) {
            database.commit(this, transaction);
        } else {
            database.runWithLock(() -> endTransaction(true));
        }
    }

    void rollback() {
        isInTransactionBlock = false;
        hasFailedTransaction = false;
        abortTransaction();
    }

    /// Aborts the transaction after an error. Its locks are released at once, but a block refuses
    /// statements until the client ends it.
    void abortAfterError() {
        hasFailedTransaction = isInTransactionBlock;
        if (isInTransactionBlock && transaction != null && transaction.hasSavepoints()) {
            database.runWithLock(() -> {
                transaction.abortSubtransaction(engineSession);
                database.wakeWaitersOf(this);
            });
        } else {
            abortTransaction();
        }
    }

    private void abortTransaction() {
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
            engineSession.commit();
        } else {
            engineSession.rollback();
        }
        transaction = null;
        settings.endTransaction(isCommitted);
        database.advisoryLocks().releaseAll(this, true);
        database.wakeWaitersOf(this);
    }

    void close() {
        try {
            abortTransaction();
        } finally {
            database.runWithLock(() -> {
                database.removeSession(this);
                if (engineSession != null) {
                    engineSession.close();
                }
            });
        }
    }
}
