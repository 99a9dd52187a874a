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

    /// @param redoEntry its entry for the redo log
    private record Write(byte[] redoEntry, WriteSet writeSet) {}

    private record NamedMark(String name, EngineSession.Mark mark, int writeCount, int ddlCount) {}

    private final Instant start = Instant.now();
    private final List<Write> writes = new ArrayList<>();
    private final List<NamedMark> savepoints = new ArrayList<>();
    private final Set<String> tablesReferenced = new HashSet<>();
    private final Set<String> tablesRead = new HashSet<>();

    /// The writes that other transactions have committed since this one's snapshot.
    private final List<WriteSet> concurrentWrites = new ArrayList<>();

    private String isolationLevel = "";
    private int ddlCount;
    private boolean usesSequences;

    Instant start() {
        return start;
    }

    /// Whether its isolation level is fixed, which the first query does.
    boolean hasFixedIsolationLevel() {
        return !isolationLevel.isEmpty();
    }

    void startWithIsolation(String level) {
        isolationLevel = level;
    }

    boolean keepsSnapshot() {
        return isolationLevel.equals("repeatable read") || isolationLevel.equals("serializable");
    }

    void tablesReferenced(Set<String> tables) {
        tablesReferenced.addAll(tables);
    }

    void tablesRead(Set<String> tables) {
        tablesRead.addAll(tables);
    }

    void markSequencesUsed() {
        usesSequences = true;
    }

    void recordWrite(byte[] redo, WriteSet set) {
        writes.add(new Write(redo, set));
    }

    /// Notes that H2 has committed its work so far, as it does for DDL. Until the transaction ends,
    /// its tables are locked, and only reloading the database can undo it.
    void markCommittedByDdl() {
        ddlCount++;
    }

    boolean wasCommittedByDdl() {
        return ddlCount > 0;
    }

    boolean holdsDdlLockOnAnyOf(Set<String> names) {
        return wasCommittedByDdl() && !Collections.disjoint(tablesReferenced, names);
    }

    boolean breaksForeignKeyWith(WriteSet other) {
        return writes.stream().anyMatch(write -> write.writeSet.breaksForeignKeyWith(other));
    }

    boolean needsLogging() {
        return usesSequences || !writes.isEmpty();
    }

    void recordConcurrentCommit(OpenTransaction other) {
        if (keepsSnapshot()) {
            other.writes.forEach(write -> concurrentWrites.add(write.writeSet));
        }
    }

    boolean hasConcurrentWritesTo(Set<String> tables) {
        return concurrentWrites.stream()
                .anyMatch(set -> !Collections.disjoint(set.tables(), tables));
    }

    /// Fails if a row has been written since its snapshot. H2 notices that only if a value differs.
    void checkRowUnchanged(RowChange row) {
        if (row.before() != null
                && concurrentWrites.stream()
                        .anyMatch(set -> set.rowVersions().contains(row.before()))) {
            throw SqlError.serializationFailure("concurrent update");
        }
    }

    /// A serializable writer may commit only if no table that it read has changed since its
    /// snapshot, which serialises writers in commit order.
    void validateSerializable() {
        if (concurrentWrites.stream().anyMatch(this::breaksForeignKeyWith)) {
            throw SqlError.serializationFailure("concurrent update");
        }
        if (!writes.isEmpty()) {
            checkSerializableReads();
        }
    }

    void checkSerializableReads() {
        if (isolationLevel.equals("serializable") && hasConcurrentWritesTo(tablesRead)) {
            throw SqlError.serializationFailure("read/write dependencies among transactions");
        }
    }

    byte[] encodeRedoRecord(byte[] sequences) {
        var record = new ByteArrayOutputStream();
        writes.forEach(write -> record.writeBytes(write.redoEntry));
        record.writeBytes(sequences);
        return record.toByteArray();
    }

    void addSavepoint(String name, EngineSession.Mark mark) {
        savepoints.add(new NamedMark(name, mark, writes.size(), ddlCount));
    }

    boolean hasSavepoints() {
        return !savepoints.isEmpty();
    }

    void releaseSavepoint(String name) {
        savepoints.subList(savepointIndex(name), savepoints.size()).clear();
    }

    void rollbackTo(String name, EngineSession session) {
        int index = savepointIndex(name);
        var savepoint = savepoints.get(index);
        if (savepoint.ddlCount != ddlCount) {
            throw SqlError.unsupported("rolling DDL back to a savepoint");
        }
        savepoints.subList(index + 1, savepoints.size()).clear();
        writes.subList(savepoint.writeCount, writes.size()).clear();
        session.rollbackTo(savepoint.mark);
    }

    /// Releases the locks taken since the last savepoint, as an error does.
    void abortSubtransaction(EngineSession session) {
        if (savepoints.getLast().ddlCount == ddlCount) {
            rollbackTo(savepoints.getLast().name, session);
        }
    }

    private int savepointIndex(String name) {
        int index = savepoints.stream().map(NamedMark::name).toList().lastIndexOf(name);
        if (index < 0) {
            throw new SqlError("3B001", "savepoint \"" + name + "\" does not exist");
        }
        return index;
    }
}
