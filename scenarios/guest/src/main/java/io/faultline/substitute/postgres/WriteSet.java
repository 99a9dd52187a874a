package io.faultline.substitute.postgres;

import org.h2.constraint.ConstraintReferential;
import org.h2.engine.CastDataProvider;
import org.h2.result.SearchRow;
import org.h2.table.IndexColumn;
import org.h2.value.Value;
import org.h2.value.ValueNull;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The tables, rows and foreign keys that one statement wrote, used by the PostgreSQL substitute to
/// detect conflicts between transactions. H2 takes no lock on the parent of a foreign key, so it
/// would let one transaction delete a row while another adds a reference to it.
///
/// @param referencedKeys the parent keys to which it added a reference
/// @param removedKeys the parent keys that it deleted or changed
/// @param rowVersions the rows that it stored, by identity; looked up, never iterated
record WriteSet(
        Set<String> tables,
        Set<ParentKey> referencedKeys,
        Set<ParentKey> removedKeys,
        Set<SearchRow> rowVersions) {

    static final WriteSet EMPTY = new WriteSet(Set.of(), Set.of(), Set.of(), Set.of());

    record ParentKey(String constraint, List<Value> values) {}

    static WriteSet of(List<RowChange> changes, CastDataProvider session) {
        var writes =
                new WriteSet(
                        new HashSet<>(),
                        new HashSet<>(),
                        new HashSet<>(),
                        Collections.newSetFromMap(new IdentityHashMap<>()));
        for (var change : changes) {
            writes.tables.add(change.table().getName());
            writes.rowVersions.add(change.after());
            for (var constraint : change.table().getConstraints()) {
                if (constraint instanceof ConstraintReferential key) {
                    if (key.getTable() == change.table()) {
                        keyOnlyIn(change.after(), change.before(), key, key.getColumns(), session)
                                .ifPresent(writes.referencedKeys::add);
                    }
                    if (key.getRefTable() == change.table()) {
                        keyOnlyIn(
                                        change.before(),
                                        change.after(),
                                        key,
                                        key.getRefColumns(),
                                        session)
                                .ifPresent(writes.removedKeys::add);
                    }
                }
            }
        }
        return writes;
    }

    /// The key in one version of a row, unless the other version has it too.
    private static Optional<ParentKey> keyOnlyIn(
            SearchRow row,
            SearchRow other,
            ConstraintReferential key,
            IndexColumn[] columns,
            CastDataProvider session) {
        var values = new ArrayList<Value>();
        boolean differs = other == null;
        for (int i = 0; row != null && i < columns.length; i++) {
            int id = columns[i].column.getColumnId();
            differs = differs || !row.getValue(id).equals(other.getValue(id));
            values.add(key.getRefColumns()[i].column.convert(session, row.getValue(id)));
        }
        return row != null && differs && !values.contains(ValueNull.INSTANCE)
                ? Optional.of(new ParentKey(key.getName(), values))
                : Optional.empty();
    }

    boolean affectsForeignKeys() {
        return !referencedKeys.isEmpty() || !removedKeys.isEmpty();
    }

    boolean breaksForeignKeyWith(WriteSet other) {
        return !Collections.disjoint(referencedKeys, other.removedKeys)
                || !Collections.disjoint(removedKeys, other.referencedKeys);
    }
}
