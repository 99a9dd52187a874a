package io.faultline.scenario.client;

import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// An HTTP service that acknowledges each posted id, and treats some of them as its argument says.
final class JobService {

    /// The request from which on the service misbehaves.
    private static final int FIRST_FAULTY_REQUEST = 8;

    /// What becomes of the writes.
    enum Behaviour {
        /// One is stored after a minute, and the others after 100 ms.
        LATE,

        /// One is stored after a minute, and the others at once.
        RARELY_LATE,

        /// One is stored after five minutes, as when a lease ends.
        LEASED,

        /// One is never stored, and the others after 100 ms.
        LOST,

        /// None is stored from some time on.
        STUCK,

        /// One is stored every ten seconds.
        BACKLOG,

        /// All are stored, but the list has only every other one.
        SAMPLED,

        /// One is not stored, and answered with the second argument.
        REFUSED
    }

    private final List<String> storedIds = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Behaviour behaviour;
    private int requestCount;

    private JobService(Behaviour behaviour) {
        this.behaviour = behaviour;
    }

    public static void main(String... arguments) throws IOException {
        var service = new JobService(Behaviour.valueOf(arguments[0]));
        var server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext(
                "/",
                call -> {
                    try (call) {
                        var id =
                                new String(
                                        call.getRequestBody().readAllBytes(),
                                        StandardCharsets.UTF_8);
                        var body =
                                id.isEmpty()
                                        ? service.listStoredIds()
                                        : service.acceptJob(id)
                                                ? "{\"state\":\"saved\"}"
                                                : arguments[1];
                        call.sendResponseHeaders(200, 0);
                        call.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
                    }
                });
        server.start();
    }

    private String listStoredIds() {
        return IntStream.range(0, storedIds.size())
                .filter(i -> behaviour != Behaviour.SAMPLED || i % 2 == 0)
                .mapToObj(storedIds::get)
                .collect(Collectors.joining("\n"));
    }

    private boolean acceptJob(String id) {
        requestCount++;
        boolean isHit = requestCount == FIRST_FAULTY_REQUEST;
        long millis =
                switch (behaviour) {
                    case LATE -> isHit ? 60_000 : 100;
                    case RARELY_LATE -> isHit ? 60_000 : 0;
                    case LEASED -> isHit ? 300_000 : 100;
                    case LOST -> isHit ? -1 : 100;
                    case STUCK -> requestCount >= FIRST_FAULTY_REQUEST ? -1 : 100;
                    case BACKLOG -> 100 + 10_000L * (requestCount - 1);
                    case SAMPLED -> 0;
                    case REFUSED -> isHit ? -1 : 0;
                };
        if (millis == 0) {
            storedIds.add(id);
        } else if (millis > 0) {
            timer.schedule(() -> storedIds.add(id), millis, TimeUnit.MILLISECONDS);
            System.out.println("queued " + id);
        }
        return behaviour != Behaviour.REFUSED || !isHit;
    }
}
