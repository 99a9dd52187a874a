package io.faultline.substitute.postgres;

/// An error with a SQLSTATE code that the PostgreSQL substitute sends to its client as an
/// `ErrorResponse` message.
final class SqlError extends RuntimeException {

    private static final String UNSUPPORTED = "0A000";

    private final String sqlState;
    private final String constraint;

    SqlError(String sqlState, String message) {
        this(sqlState, message, "");
    }

    /// @param constraint the name of the violated constraint; empty if there is none
    SqlError(String sqlState, String message, String constraint) {
        super(message, null, false, false);
        this.sqlState = sqlState;
        this.constraint = constraint;
    }

    /// A limitation of the substitute, as opposed to an error that PostgreSQL would also report.
    static SqlError unsupported(String feature) {
        return new SqlError(UNSUPPORTED, feature);
    }

    static SqlError serializationFailure(String cause) {
        return new SqlError("40001", "could not serialize access due to " + cause);
    }

    boolean isUnsupported() {
        return sqlState.equals(UNSUPPORTED);
    }

    String sqlState() {
        return sqlState;
    }

    String constraint() {
        return constraint;
    }
}
