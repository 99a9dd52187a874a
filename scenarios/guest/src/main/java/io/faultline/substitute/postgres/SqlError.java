package io.faultline.substitute.postgres;

/// An error with a SQLSTATE code that the PostgreSQL substitute sends to its client as an
/// `ErrorResponse` message.
final class SqlError extends RuntimeException {

    private static final String UNSUPPORTED = "0A000";

    private final String state;
    private final String constraint;

    SqlError(String state, String message) {
        this(state, message, "");
    }

    /// @param constraint the name of the violated constraint; empty if there is none
    SqlError(String state, String message, String constraint) {
        super(message, null, false, false);
        this.state = state;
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
        return state.equals(UNSUPPORTED);
    }

    String state() {
        return state;
    }

    String constraint() {
        return constraint;
    }
}
