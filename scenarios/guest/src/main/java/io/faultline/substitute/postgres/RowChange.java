package io.faultline.substitute.postgres;

import org.h2.result.SearchRow;
import org.h2.table.Table;

/// The before and after images of one row that a statement wrote or locked in the PostgreSQL
/// substitute, used for redo logging and conflict detection.
///
/// @param rowKey H2's identifier of the row
/// @param before null if the row was inserted
/// @param after null if the row was deleted
record RowChange(Table table, long rowKey, SearchRow before, SearchRow after) {

    /// False if the row was only locked. An update makes a new object even if no value changes.
    boolean isWrite() {
        return before != after;
    }
}
