package io.faultline.substitute.postgres;

import org.h2.value.TypeInfo;
import org.h2.value.Value;

import java.util.List;

/// The columns, rows and command tag that the PostgreSQL substitute returns for one SQL statement.
///
/// @param columns empty if the statement returns no rows
/// @param commandTag the command tag, such as `UPDATE 3`
record StatementResult(List<Field> columns, List<Value[]> rows, String commandTag) {

    record Field(String name, TypeInfo type) {}

    static StatementResult of(String tag) {
        return new StatementResult(List.of(), List.of(), tag);
    }
}
