package com.acme.grpc;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Setting;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.OwnObservation;
import io.faultline.model.program.Machine;
import io.faultline.model.program.Program;
import io.grpc.CallOptions;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Calls the greeter once a second through a blocking stub, and retries when the deadline is
/// exceeded.
public record Guest(
        @Setting("where it runs") NodeId node,
        @Setting(value = "how long a call may take", byDefault = "300ms") Duration deadline,
        @Setting(value = "how often it tries", byDefault = "3") int attempts)
        implements Program {

    public record Greeted(int attempt) implements OwnObservation {}

    public record Ignored(String why) implements OwnObservation {}

    @Override
    public void main(Machine machine) throws InterruptedException {
        var channel = new MachineChannel(machine, "Server");
        while (true) {
            greet(channel);
            Thread.sleep(1000);
        }
    }

    private void greet(MachineChannel channel) {
        for (int attempt = 1; ; attempt++) {
            var options =
                    CallOptions.DEFAULT.withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS);
            try {
                ClientCalls.blockingUnaryCall(channel, Greeter.GREET, options, "guest");
                Kronos.observe(new Greeted(attempt));
                return;
            } catch (StatusRuntimeException e) {
                if (attempt == attempts) {
                    Kronos.observe(new Ignored(e.getStatus().getCode().name()));
                    return;
                }
            }
        }
    }
}
