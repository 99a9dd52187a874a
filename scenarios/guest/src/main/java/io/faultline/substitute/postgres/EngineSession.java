package io.faultline.substitute.postgres;

import io.faultline.substitute.postgres.StatementResult.Field;

import org.h2.command.Command;
import org.h2.engine.IsolationLevel;
import org.h2.engine.SessionLocal;
import org.h2.message.DbException;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.db.MVPrimaryIndex;
import org.h2.mvstore.db.MVTable;
import org.h2.mvstore.tx.Transaction;
import org.h2.result.ResultInterface;
import org.h2.result.SearchRow;
import org.h2.schema.Sequence;
import org.h2.table.Table;
import org.h2.value.Value;
import org.h2.value.VersionedValue;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Wraps one H2 session for the PostgreSQL substitute. It runs already translated statements,
/// exposes the transaction's row changes, and throws [Blocked] instead of waiting for a lock.
final class EngineSession {

    /// H2 reads a lock timeout of zero as its default, so the field is set directly.
    private static final VarHandle LOCK_TIMEOUT_FIELD = lockTimeoutHandle();

    private final H2Engine engine;
    private final SessionLocal h2Session;

    /// A position in the current transaction.
    record Mark(long position) {}

    EngineSession(H2Engine engine, SessionLocal h2Session) {
        this.engine = engine;
        this.h2Session = h2Session;
    }

    private static VarHandle lockTimeoutHandle() {
        try {
            return MethodHandles.privateLookupIn(Transaction.class, MethodHandles.lookup())
                    .findVarHandle(Transaction.class, "timeoutMillis", int.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    H2Engine engine() {
        return engine;
    }

    SessionLocal h2Session() {
        return h2Session;
    }

    StatementResult query(String sql, List<BoundValue> parameters) {
        return runCommand(
                sql,
                parameters,
                command -> {
                    try (var result = command.query(0)) {
                        var rows = new ArrayList<Value[]>();
                        while (result.next()) {
                            rows.add(result.currentRow());
                        }
                        return new StatementResult(
                                columnsOf(result), rows, "SELECT " + rows.size());
                    }
                });
    }

    /// @return the number of affected rows
    long update(String sql, List<BoundValue> parameters) {
        return runCommand(sql, parameters, command -> command.update(null).getUpdateCount());
    }

    List<Field> describeColumns(String sql, List<BoundValue> parameters) {
        return runCommand(sql, parameters, command -> columnsOf(command.queryMeta()));
    }

    private static List<Field> columnsOf(ResultInterface result) {
        var fields = new ArrayList<Field>();
        for (int i = 0; i < result.getVisibleColumnCount(); i++) {
            fields.add(new Field(result.getAlias(i), result.getColumnType(i)));
        }
        return fields;
    }

    /// Bypasses `Command.executeUpdate`, which spins while a unique key is locked.
    private <T> T runCommand(String sql, List<BoundValue> parameters, Function<Command, T> action) {
        engine.registerFunctionsUsedBy(sql);
        var outer = h2Session.setThreadLocalSession();
        try (var command = h2Session.prepareLocal(sql)) {
            var places = command.getParameters();
            if (places.size() > parameters.size()) {
                throw new SqlError("42P02", "there is no parameter $" + places.size());
            }
            for (int i = 0; i < places.size(); i++) {
                places.get(i).setValue(parameters.get(i).coerceTo(places.get(i).getType()), true);
            }
            h2Session.startStatementWithinTransaction(command);
            LOCK_TIMEOUT_FIELD.set(h2Session.getTransaction(), 0);
            try {
                return action.apply(command);
            } finally {
                h2Session.endStatement();
            }
        } catch (DbException e) {
            throw EngineErrors.translate(e, engine, sql);
        } finally {
            h2Session.resetThreadLocalSession(outer);
        }
    }

    /// Runs DDL, which H2 commits at once.
    ///
    /// @return its redo entry; empty if it changed nothing
    Optional<byte[]> executeDdl(String sql) {
        engine.registerFunctionsUsedBy(sql);
        long version = h2Session.getDatabase().getModificationMetaId();
        runDdl(sql);
        return version == h2Session.getDatabase().getModificationMetaId()
                ? Optional.empty()
                : Optional.of(
                        RedoEntries.encodeDdl(
                                h2Session.getCurrentSchemaName(), sql, engine.onSchemaChange()));
    }

    void runDdl(String sql) {
        try (var command = h2Session.prepareLocal(sql)) {
            command.executeUpdate(null);
        } catch (DbException e) {
            throw EngineErrors.translate(e, engine, sql);
        }
    }

    /// Begins a transaction, with a snapshot for each statement or one for all.
    void begin(boolean keepsSnapshot) {
        h2Session.setIsolationLevel(
                keepsSnapshot ? IsolationLevel.SNAPSHOT : IsolationLevel.READ_COMMITTED);
    }

    void commit() {
        h2Session.commit(false);
    }

    void rollback() {
        h2Session.rollback();
    }

    void close() {
        h2Session.close();
    }

    /// Whether its transaction has changed or locked rows.
    boolean holdsLocks() {
        return h2Session.containsUncommitted();
    }

    boolean ownsLockingTransaction(int id) {
        return holdsLocks() && h2Session.getTransaction().getId() == id;
    }

    Mark markPosition() {
        return new Mark(h2Session.getTransaction().setSavepoint());
    }

    void rollbackTo(Mark mark) {
        if (h2Session.getTransaction().setSavepoint() > mark.position()) {
            h2Session.getTransaction().rollbackToSavepoint(mark.position());
        }
    }

    /// The rows that were written or locked since a mark.
    List<RowChange> changesSince(Mark mark) {
        var changes = new LinkedHashMap<Map.Entry<String, Object>, RowChange>();
        // H2's undo log runs from the newest change to the oldest.
        h2Session
                .getTransaction()
                .getChanges(mark.position())
                .forEachRemaining(change -> {
                    for (var table : engine.tables()) {
                        if (table instanceof MVTable stored
                                && stored.getMapName().equals(change.mapName)) {
                            var now = rowsOf(table).get(change.key);
                            changes.put(
                                    Map.entry(change.mapName, change.key),
                                    new RowChange(
                                            table,
                                            (Long) change.key,
                                            (SearchRow) change.value,
                                            now == null ? null : now.getCurrentValue()));
                        }
                    }
                });
        return List.copyOf(changes.values());
    }

    static MVMap<Long, VersionedValue<SearchRow>> rowsOf(Table table) {
        return ((MVPrimaryIndex) table.getScanIndex(null)).getMVMap();
    }

    /// @param schema empty for the search path
    Table requireTable(String schema, String name) {
        return findTable(schema, name)
                .orElseThrow(
                        () -> new SqlError("42P01", "relation \"" + name + "\" does not exist"));
    }

    Optional<Table> findTable(String schema, String name) {
        return schemasToSearch(schema).stream()
                .flatMap(it ->
                        engine.tables().stream()
                                .filter(table ->
                                        table.getName().equals(name)
                                                && table.getSchema().getName().equals(it)))
                .findFirst();
    }

    Optional<Sequence> findSequence(String schema, String name) {
        return schemasToSearch(schema).stream()
                .flatMap(it ->
                        engine.sequences().stream()
                                .filter(sequence ->
                                        sequence.getName().equals(name)
                                                && sequence.getSchema().getName().equals(it)))
                .findFirst();
    }

    private List<String> schemasToSearch(String schema) {
        return schema.isEmpty() ? List.of(h2Session.getSchemaSearchPath()) : List.of(schema);
    }

    /// Applies `search_path`, without the schemas that do not exist.
    void setSearchPath(List<String> schemas) {
        var existing =
                schemas.stream()
                        .filter(it -> h2Session.getDatabase().findSchema(it) != null)
                        .toArray(String[]::new);
        var path = existing.length == 0 ? new String[] {"public"} : existing;
        if (!Arrays.equals(path, h2Session.getSchemaSearchPath())) {
            h2Session.setCurrentSchemaName(path[0]);
            h2Session.setSchemaSearchPath(path);
        }
    }
}
