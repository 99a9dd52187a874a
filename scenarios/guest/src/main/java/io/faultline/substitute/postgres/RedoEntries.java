package io.faultline.substitute.postgres;

import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.db.ValueDataType;
import org.h2.result.Row;
import org.h2.schema.Sequence;
import org.h2.table.Table;
import org.h2.value.Value;
import org.h2.value.ValueBigint;
import org.h2.value.ValueVarchar;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Encodes and replays the entries of the PostgreSQL substitute's redo log: DDL, row changes and
/// sequence values. Rows are logged by value, so that replay does not depend on clocks, randomness
/// or the order of concurrent statements.
final class RedoEntries {

    private static final int DDL_ENTRY = 0;
    private static final int ROWS_ENTRY = 1;
    private static final int CLEAR_ENTRY = 2;
    private static final int SEQUENCE_ENTRY = 3;

    private RedoEntries() {}

    /// A DDL statement, and the rows of the tables that it created or rewrote.
    static byte[] encodeDdl(String schema, String sql, List<Table> rewritten) {
        var out = new WriteBuffer(1024);
        write(out, DDL_ENTRY, ValueVarchar.get(schema), ValueVarchar.get(sql));
        var changes = new ArrayList<RowChange>();
        for (var table : rewritten) {
            write(
                    out,
                    CLEAR_ENTRY,
                    ValueVarchar.get(table.getSchema().getName()),
                    ValueVarchar.get(table.getName()));
            EngineSession.rowsOf(table)
                    .forEach((key, row) ->
                            changes.add(new RowChange(table, key, null, row.getCurrentValue())));
        }
        return toBytes(out.put(encodeRows(changes)));
    }

    static byte[] encodeRows(List<RowChange> changes) {
        var out = new WriteBuffer(1024);
        write(out, ROWS_ENTRY, ValueBigint.get(changes.size()));
        for (var change : changes) {
            var table = change.table();
            write(
                    out,
                    ValueVarchar.get(table.getSchema().getName()),
                    ValueVarchar.get(table.getName()),
                    ValueBigint.get(change.rowKey()),
                    ValueBigint.get(change.after() == null ? 0 : 1));
            for (int i = 0; change.after() != null && i < table.getColumns().length; i++) {
                var value = change.after().getValue(i);
                write(
                        out,
                        value.getValueType() == Value.ENUM
                                ? ValueVarchar.get(value.getString())
                                : value);
            }
        }
        return toBytes(out);
    }

    static byte[] encodeSequences(Map<Sequence, Long> next) {
        var out = new WriteBuffer(1024);
        next.forEach((sequence, value) ->
                write(
                        out,
                        SEQUENCE_ENTRY,
                        ValueVarchar.get(sequence.getSchema().getName()),
                        ValueVarchar.get(sequence.getName()),
                        ValueBigint.get(value)));
        return toBytes(out);
    }

    private static void write(WriteBuffer out, int kind, Value... values) {
        write(out.put((byte) kind), values);
    }

    private static void write(WriteBuffer out, Value... values) {
        var format = new ValueDataType();
        for (var value : values) {
            format.write(out, value);
        }
    }

    private static byte[] toBytes(WriteBuffer out) {
        var bytes = new byte[out.position()];
        out.getBuffer().get(0, bytes);
        return bytes;
    }

    /// Applies the record of one transaction.
    static void replay(ByteBuffer in, EngineSession session) {
        var format = new ValueDataType(session.h2Session(), null, null, null);
        while (in.hasRemaining()) {
            int kind = in.get();
            if (kind == ROWS_ENTRY) {
                replayRows(in, format, session);
            } else {
                var schema = format.read(in).getString();
                var text = format.read(in).getString();
                if (kind == DDL_ENTRY) {
                    session.h2Session().setCurrentSchemaName(schema);
                    session.executeDdl(text);
                } else if (kind == CLEAR_ENTRY) {
                    var table = session.requireTable(schema, text);
                    List.copyOf(EngineSession.rowsOf(table).keyList())
                            .forEach(key -> removeRow(table, key, session));
                } else {
                    long next = format.read(in).getLong();
                    // It is missing if the transaction that created it had not committed yet.
                    session.findSequence(schema, text)
                            .ifPresent(it -> it.modify(next, null, null, null, null, null, null));
                }
            }
            session.commit();
        }
    }

    /// All old versions go first, because a statement may exchange unique values between rows.
    private static void replayRows(ByteBuffer in, ValueDataType format, EngineSession session) {
        var additions = new ArrayList<RowChange>();
        for (long left = format.read(in).getLong(); left > 0; left--) {
            var table =
                    session.requireTable(format.read(in).getString(), format.read(in).getString());
            long key = format.read(in).getLong();
            removeRow(table, key, session);
            if (format.read(in).getLong() != 0) {
                var row = table.getTemplateRow();
                row.setKey(key);
                for (var column : table.getColumns()) {
                    row.setValue(
                            column.getColumnId(),
                            column.convert(session.h2Session(), format.read(in)));
                }
                additions.add(new RowChange(table, key, null, row));
            }
        }
        additions.forEach(it -> it.table().addRow(session.h2Session(), (Row) it.after()));
    }

    private static void removeRow(Table table, long key, EngineSession session) {
        var stored = EngineSession.rowsOf(table).get(key);
        if (stored != null && stored.getCurrentValue() instanceof Row row) {
            row.setKey(key);
            table.removeRow(session.h2Session(), row);
        }
    }
}
