package io.faultline.substitute.postgres;

/// An error with a SQLSTATE code that the PostgreSQL substitute sends to its client as an
/// `ErrorResponse` message.
final class SqlError extends RuntimeException {

    private static final String UNSUPPORTED_SQLSTATE = "0A000";

    private final String sqlState;
    private final String constraintName;

    SqlError(String sqlState, String message) {
        this(sqlState, message, "");
    }

    /// @param constraintName the name of the violated constraint; empty if there is none
    SqlError(String sqlState, String message, String constraintName) {
        super(message, null, false, false);
        this.sqlState = sqlState;
        this.constraintName = constraintName;
    }

    /// A limitation of the substitute, as opposed to an error that PostgreSQL would also report.
    static SqlError unsupported(String feature) {
        return new SqlError(UNSUPPORTED_SQLSTATE, feature);
    }

    static SqlError serializationFailure(String cause) {
        return new SqlError("40001", "could not serialize access due to " + cause);
    }

    boolean isUnsupported() {
        return sqlState.equals(UNSUPPORTED_SQLSTATE);
    }

    String sqlState() {
        return sqlState;
    }

    String constraintName() {
        return constraintName;
    }
}
