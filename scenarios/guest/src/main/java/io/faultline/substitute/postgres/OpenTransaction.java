package io.faultline.substitute.postgres;

import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The state of a running transaction in the PostgreSQL substitute, beyond H2's own: redo entries,
/// savepoints, tables read, and concurrently committed writes. It detects serialization failures
/// for the repeatable read and serializable isolation levels.
final class OpenTransaction {

    /// @param redo its entry for the redo log
    private record Write(byte[] redo, WriteSet set) {}

    private record NamedMark(String name, EngineSession.Mark mark, int writes, int definitions) {}

    private final Instant start = Instant.now();
    private final List<Write> writes = new ArrayList<>();
    private final List<NamedMark> savepoints = new ArrayList<>();
    private final Set<String> named = new HashSet<>();
    private final Set<String> read = new HashSet<>();

    /// The writes that other transactions have committed since this one's snapshot.
    private final List<WriteSet> concurrent = new ArrayList<>();

    private String isolation = "";
    private int definitions;
    private boolean usesSequences;

    Instant start() {
        return start;
    }

    /// Whether its isolation level is fixed, which the first query does.
    boolean hasStarted() {
        return !isolation.isEmpty();
    }

    void startAt(String level) {
        isolation = level;
    }

    boolean keepsSnapshot() {
        return isolation.equals("repeatable read") || isolation.equals("serializable");
    }

    void named(Set<String> tables) {
        named.addAll(tables);
    }

    void read(Set<String> tables) {
        read.addAll(tables);
    }

    void usedSequences() {
        usesSequences = true;
    }

    void wrote(byte[] redo, WriteSet set) {
        writes.add(new Write(redo, set));
    }

    /// Notes that H2 has committed its work so far, as it does for DDL. Until the transaction ends,
    /// its tables are locked, and only reloading the database can undo it.
    void escaped() {
        definitions++;
    }

    boolean hasEscaped() {
        return definitions > 0;
    }

    boolean locksAnyOf(Set<String> names) {
        return hasEscaped() && !Collections.disjoint(named, names);
    }

    boolean breaksForeignKeyWith(WriteSet other) {
        return writes.stream().anyMatch(write -> write.set.breaksForeignKeyWith(other));
    }

    boolean needsLogging() {
        return usesSequences || !writes.isEmpty();
    }

    void committedConcurrently(OpenTransaction other) {
        if (keepsSnapshot()) {
            other.writes.forEach(write -> concurrent.add(write.set));
        }
    }

    boolean missesChangesTo(Set<String> tables) {
        return concurrent.stream().anyMatch(set -> !Collections.disjoint(set.tables(), tables));
    }

    /// Fails if a row has been written since its snapshot. H2 notices that only if a value differs.
    void checkUnchanged(RowChange row) {
        if (row.before() != null
                && concurrent.stream().anyMatch(set -> set.versions().contains(row.before()))) {
            throw SqlError.serializationFailure("concurrent update");
        }
    }

    /// A serializable writer may commit only if no table that it read has changed since its
    /// snapshot, which serialises writers in commit order.
    void validate() {
        if (concurrent.stream().anyMatch(this::breaksForeignKeyWith)) {
            throw SqlError.serializationFailure("concurrent update");
        }
        if (!writes.isEmpty()) {
            checkReads();
        }
    }

    void checkReads() {
        if (isolation.equals("serializable") && missesChangesTo(read)) {
            throw SqlError.serializationFailure("read/write dependencies among transactions");
        }
    }

    byte[] redoRecord(byte[] sequences) {
        var record = new ByteArrayOutputStream();
        writes.forEach(write -> record.writeBytes(write.redo));
        record.writeBytes(sequences);
        return record.toByteArray();
    }

    void savepoint(String name, EngineSession.Mark mark) {
        savepoints.add(new NamedMark(name, mark, writes.size(), definitions));
    }

    boolean hasSavepoints() {
        return !savepoints.isEmpty();
    }

    void release(String name) {
        savepoints.subList(indexOf(name), savepoints.size()).clear();
    }

    void rollbackTo(String name, EngineSession session) {
        int index = indexOf(name);
        var savepoint = savepoints.get(index);
        if (savepoint.definitions != definitions) {
            throw SqlError.unsupported("rolling DDL back to a savepoint");
        }
        savepoints.subList(index + 1, savepoints.size()).clear();
        writes.subList(savepoint.writes, writes.size()).clear();
        session.rollbackTo(savepoint.mark);
    }

    /// Releases the locks taken since the last savepoint, as an error does.
    void abortSubtransaction(EngineSession session) {
        if (savepoints.getLast().definitions == definitions) {
            rollbackTo(savepoints.getLast().name, session);
        }
    }

    private int indexOf(String name) {
        int index = savepoints.stream().map(NamedMark::name).toList().lastIndexOf(name);
        if (index < 0) {
            throw new SqlError("3B001", "savepoint \"" + name + "\" does not exist");
        }
        return index;
    }
}
