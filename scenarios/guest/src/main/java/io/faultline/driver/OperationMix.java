package io.faultline.driver;

import java.util.List;

/// Generates the operations of a client. Sessions use it concurrently.
interface OperationMix {

    /// Calls in a session, which end with the first that fails.
    @FunctionalInterface
    interface Action {
        void run(ClientSession session) throws RequestException, InterruptedException;
    }

    /// Shows that a write succeeds and can be read. It is repeated until it does not fail.
    void prepare(ClientSession session) throws RequestException, InterruptedException;

    /// Makes the next operation.
    void step(ClientSession session) throws RequestException, InterruptedException;

    /// Makes one call that changes the state.
    void write(ClientSession session) throws RequestException, InterruptedException;

    /// The reads that together cover all that was written.
    List<Action> finalReads();
}
