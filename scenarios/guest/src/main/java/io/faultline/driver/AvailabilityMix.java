package io.faultline.driver;

import java.util.List;
import java.util.Map;

/// The workload of a test client that only reads. It repeats one request and ignores what that
/// returns, so it shows whether the service responds, and nothing about its data.
record AvailabilityMix(ServiceOperation readOperation) implements OperationMix {

    @Override
    public void warmUp(ClientSession session) throws RequestException, InterruptedException {
        for (var server : readOperation.servers()) {
            readOperation.send(server, Map.of());
        }
    }

    @Override
    public void runNextOperation(ClientSession session)
            throws RequestException, InterruptedException {
        // A read that returns nothing would be linearizable, whereas no check holds for scans
        // alone.
        session.call(
                "scan service status", readOperation, Map.of(), ClientSession.Decoder.NO_RESULT);
    }

    /// The read takes the place of the write that shows a recovery.
    @Override
    public void sendWrite(ClientSession session) throws RequestException, InterruptedException {
        runNextOperation(session);
    }

    @Override
    public List<Action> finalReads() {
        return List.of(this::runNextOperation);
    }
}
