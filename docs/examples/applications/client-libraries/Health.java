import io.faultline.client.Calls;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.protobuf.services.HealthStatusManager;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Serves gRPC's health service, or polls it over one channel.
class Health {

    private static final int PORT = 50_051;

    /// @param server the host to poll; without it, the program serves
    public static void main(String... server) throws IOException, InterruptedException {
        if (server.length == 0) {
            Grpc.newServerBuilderForPort(PORT, InsecureServerCredentials.create())
                    .addService(new HealthStatusManager().getHealthService())
                    .build()
                    .start()
                    .awaitTermination();
        } else {
            poll(server[0]);
        }
    }

    private static void poll(String server) throws InterruptedException {
        var channel =
                Grpc.newChannelBuilderForAddress(server, PORT, InsecureChannelCredentials.create())
                        .build();
        var health = HealthGrpc.newBlockingStub(channel);
        while (true) {
            Thread.sleep(Duration.ofSeconds(1));
            Calls.make(
                    "check health",
                    () ->
                            health.withDeadlineAfter(2, TimeUnit.SECONDS)
                                    .check(HealthCheckRequest.getDefaultInstance())
                                    .getStatus()
                                    .name());
        }
    }
}
