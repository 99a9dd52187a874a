package io.faultline.model.history;

import io.faultline.kernel.SimTime;

import java.util.List;

/// A SQL transaction as observed at a simulated database server: its statements and its outcome. A
/// Redis command counts as one too.
///
/// @param host the server
/// @param client the host that sent the transaction
/// @param port the client's port, which tells its connections apart
/// @param end when the server responded to the last statement, or the connection ended
public record SqlTransaction(
        String host,
        String client,
        int port,
        List<Statement> statements,
        SimTime end,
        Ending ending) {

    public SqlTransaction {
        statements = List.copyOf(statements);
    }

    /// @param time when the server answered it, or the connection ended
    /// @param parameters the values that were bound to it
    /// @param returned the first row that it returned
    /// @param result its command tag or error, for people; empty if the server gave none
    public record Statement(
            SimTime time,
            String text,
            List<String> parameters,
            List<String> returned,
            String result,
            boolean isError) {

        public Statement {
            parameters = List.copyOf(parameters);
            returned = List.copyOf(returned);
        }
    }

    public enum Ending {
        COMMITTED,
        ROLLED_BACK,
        /// The connection ended before the server reported either.
        DISCONNECTED,
        /// It is a single command of Redis.
        NONE
    }
}
