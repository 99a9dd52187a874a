package io.faultline.substitute.postgres;

import org.h2.api.ErrorCode;
import org.h2.constraint.Constraint;
import org.h2.index.Index;
import org.h2.jdbc.JdbcException;
import org.h2.message.DbException;
import org.h2.mvstore.MVStoreException;

import java.util.Comparator;
import java.util.Set;

/// Maps H2's exceptions to PostgreSQL errors with a SQLSTATE, or to lock waits. Only errors that
/// PostgreSQL would certainly report too are blamed on the statement; all others are reported as
/// limitations of the PostgreSQL substitute.
final class EngineErrors {

    private static final String LOCK_HOLDER_MARKER = " is locked by tx ";

    private static final Set<String> SYSTEM_COLUMNS = Set.of("ctid", "xmin", "xmax", "tableoid");

    private EngineErrors() {}

    static RuntimeException translate(DbException e, H2Engine engine, String sql) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof SqlError || cause instanceof Blocked) {
                return (RuntimeException) cause;
            }
        }
        var message = ((JdbcException) e.getSQLException()).getOriginalMessage();
        if (e.getErrorCode() == ErrorCode.CONCURRENT_UPDATE_1
                || e.getErrorCode() == ErrorCode.LOCK_TIMEOUT_1) {
            return toBlocked(e);
        }
        if (sql.contains(SystemCatalog.CATALOG_QUERY_MARKER)
                || sql.contains("information_schema")) {
            return SqlError.unsupported("this catalog query (H2: " + withoutSql(message) + ")");
        }
        var name = firstQuotedText(message);
        return switch (e.getErrorCode()) {
            case ErrorCode.DUPLICATE_KEY_1 ->
                    constraintViolation(
                            "23505",
                            "duplicate key value violates unique",
                            e.getSource() instanceof Index index ? postgresIndexName(index) : "");
            case ErrorCode.REFERENTIAL_INTEGRITY_VIOLATED_CHILD_EXISTS_1 ->
                    constraintViolation(
                            "23503",
                            "update or delete violates foreign key",
                            constraintNameIn(message, engine));
            case ErrorCode.REFERENTIAL_INTEGRITY_VIOLATED_PARENT_MISSING_1 ->
                    constraintViolation(
                            "23503",
                            "insert or update violates foreign key",
                            constraintNameIn(message, engine));
            case ErrorCode.CHECK_CONSTRAINT_VIOLATED_1 ->
                    constraintViolation(
                            "23514", "new row violates check", constraintNameIn(message, engine));
            case ErrorCode.NULL_NOT_ALLOWED ->
                    new SqlError(
                            "23502",
                            "null value in column \"" + name + "\" violates not-null constraint");
            case ErrorCode.DEADLOCK_1 -> SqlError.serializationFailure("concurrent update");
            case ErrorCode.VALUE_TOO_LONG_2 ->
                    new SqlError(name.contains(" NUMERIC") ? "22003" : "22001", message);
            case ErrorCode.NUMERIC_VALUE_OUT_OF_RANGE_1, ErrorCode.NUMERIC_VALUE_OUT_OF_RANGE_2 ->
                    new SqlError("22003", message);
            case ErrorCode.DIVISION_BY_ZERO_1 -> new SqlError("22012", "division by zero");
            case ErrorCode.ENUM_VALUE_NOT_PERMITTED -> new SqlError("22P02", message);
            case ErrorCode.SCALAR_SUBQUERY_CONTAINS_MORE_THAN_ONE_ROW ->
                    new SqlError("21000", message);
            case ErrorCode.TABLE_OR_VIEW_NOT_FOUND_1,
                    ErrorCode.TABLE_OR_VIEW_NOT_FOUND_WITH_CANDIDATES_2,
                    ErrorCode.TABLE_OR_VIEW_NOT_FOUND_DATABASE_EMPTY_1,
                    ErrorCode.SEQUENCE_NOT_FOUND_1 ->
                    new SqlError("42P01", "relation \"" + name + "\" does not exist");
            case ErrorCode.TABLE_OR_VIEW_ALREADY_EXISTS_1,
                    ErrorCode.VIEW_ALREADY_EXISTS_1,
                    ErrorCode.INDEX_ALREADY_EXISTS_1,
                    ErrorCode.SEQUENCE_ALREADY_EXISTS_1 ->
                    new SqlError("42P07", "relation \"" + name + "\" already exists");
            case ErrorCode.COLUMN_NOT_FOUND_1 -> missingColumnError(name, engine);
            case ErrorCode.DUPLICATE_COLUMN_NAME_1 -> new SqlError("42701", message);
            case ErrorCode.CONSTRAINT_ALREADY_EXISTS_1, ErrorCode.DOMAIN_ALREADY_EXISTS_1 ->
                    new SqlError("42710", message);
            case ErrorCode.CONSTRAINT_NOT_FOUND_1 -> new SqlError("42704", message);
            case ErrorCode.SCHEMA_ALREADY_EXISTS_1 -> new SqlError("42P06", message);
            case ErrorCode.SCHEMA_NOT_FOUND_1 -> new SqlError("3F000", message);
            default ->
                    SqlError.unsupported(
                            "this statement, if it is valid (H2: " + withoutSql(message) + ")");
        };
    }

    /// H2 names the holder of a row lock only in a message, and that of a unique key not at all.
    private static Blocked toBlocked(DbException e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof MVStoreException
                    && cause.getMessage().contains(LOCK_HOLDER_MARKER)) {
                var text = cause.getMessage();
                int start = text.lastIndexOf(LOCK_HOLDER_MARKER) + LOCK_HOLDER_MARKER.length();
                int id = Integer.parseInt(text, start, text.indexOf(' ', start), 10);
                return new Blocked(other -> other.engineSession().ownsLockingTransaction(id));
            }
        }
        return new Blocked(other -> other.engineSession().holdsLocks());
    }

    /// If some table has such a column, H2 may only resolve names differently, as in `LATERAL`.
    private static SqlError missingColumnError(String reference, H2Engine engine) {
        var name = reference.substring(reference.lastIndexOf('.') + 1);
        return SYSTEM_COLUMNS.contains(name)
                        || engine.tables().stream()
                                .anyMatch(table ->
                                        table.doesColumnExist(name) || table.getName().equals(name))
                ? SqlError.unsupported("this reference to " + reference + ", if it is valid")
                : new SqlError("42703", "column \"" + reference + "\" does not exist");
    }

    private static SqlError constraintViolation(String state, String what, String constraint) {
        return new SqlError(state, what + " constraint \"" + constraint + "\"", constraint);
    }

    /// As in PostgreSQL, the index of a unique constraint has the constraint's name.
    static String postgresIndexName(Index index) {
        for (var constraint : index.getTable().getConstraints()) {
            var type = constraint.getConstraintType();
            if (index.getIndexType().isScan()
                    ? type == Constraint.Type.PRIMARY_KEY
                    : type.isUnique() && constraint.usesIndex(index)) {
                return constraint.getName();
            }
        }
        return index.getName();
    }

    private static String constraintNameIn(String message, H2Engine engine) {
        return engine.constraints().stream()
                .map(Constraint::getName)
                .filter(firstQuotedText(message)::startsWith)
                .max(Comparator.comparing(String::length))
                .orElse("");
    }

    private static String firstQuotedText(String message) {
        int start = message.indexOf('"') + 1;
        return message.substring(start, Math.max(start, message.indexOf('"', start)));
    }

    /// Without the translated statement, which the user did not write.
    private static String withoutSql(String message) {
        return message.startsWith("Syntax error")
                ? "syntax error"
                : message.lines().findFirst().orElse("");
    }
}
