package io.faultline.driver;

import java.util.List;
import java.util.Map;

/// The workload of a test client that only reads. It repeats one request and ignores what that
/// returns, so it shows whether the service responds, and nothing about its data.
record AvailabilityMix(ServiceOperation read) implements OperationMix {

    @Override
    public void prepare(ClientSession session) throws RequestException, InterruptedException {
        for (var server : read.servers()) {
            read.send(server, Map.of());
        }
    }

    @Override
    public void step(ClientSession session) throws RequestException, InterruptedException {
        // A read that returns nothing would be linearizable, whereas no check holds for scans
        // alone.
        session.call("scan service status", read, Map.of(), ClientSession.Decoder.NO_RESULT);
    }

    /// The read takes the place of the write that shows a recovery.
    @Override
    public void write(ClientSession session) throws RequestException, InterruptedException {
        step(session);
    }

    @Override
    public List<Action> finalReads() {
        return List.of(this::step);
    }
}
