package io.faultline.driver;

import java.util.List;

/// A workload of the test client, such as bank transfers or set inserts. It generates the warm-up
/// check, the operations under load and the final reads. Sessions use it concurrently.
interface OperationMix {

    /// A sequence of calls in one session, which stops at the first failure.
    @FunctionalInterface
    interface Action {
        void run(ClientSession session) throws RequestException, InterruptedException;
    }

    /// Verifies that a write succeeds and can be read back. It is retried until it passes.
    void warmUp(ClientSession session) throws RequestException, InterruptedException;

    /// Executes the next operation.
    void runNextOperation(ClientSession session) throws RequestException, InterruptedException;

    /// Makes one call that changes the state.
    void sendWrite(ClientSession session) throws RequestException, InterruptedException;

    /// The reads that together cover all that was written.
    List<Action> finalReads();
}
