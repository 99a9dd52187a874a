package io.faultline.scenario.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// An HTTP service that acknowledges each posted id at once, and lists it when a worker has stored
/// it. It is made for four writes a second, which a pause of a few seconds turns into a burst.
final class QueueService {

    /// How the worker treats its jobs.
    enum Worker {
        /// There is none: the request stores the id.
        NONE,
        /// It is a little faster than the load.
        STEADY,
        /// It is slower than the load.
        TOO_SLOW,
        /// It is fast until a pause, and then slower than the load.
        TOO_SLOW_AFTER_PAUSE,

        /// It has two percent of spare capacity, and waits for thirty seconds after a pause.
        BARELY_CATCHES_UP,
        /// It gets to the last jobs before the pause only when it is idle.
        STARVES_JOBS_BEFORE_PAUSE,
        /// It takes the newest job first, and is faster than the load.
        NEWEST_FIRST,
        /// Likewise, but it is a little slower than the load.
        NEWEST_FIRST_TOO_SLOW,
        /// Likewise, but only after a pause.
        NEWEST_FIRST_TOO_SLOW_AFTER_PAUSE,

        /// It runs a job three times if that has waited for two seconds.
        REDELIVERING,
        /// Likewise, but only for every tenth job, which goes to a worker of its own.
        ONE_PARTITION_REDELIVERING,
        /// It stores each job after eight seconds.
        ALWAYS_LATE,
        /// It stores all jobs every twenty seconds, and the first after one.
        BATCHES,
        /// Likewise, but the first also waits for twenty seconds.
        BATCHES_FROM_START,
        /// It is fast until a pause, and then stores all jobs every twenty seconds.
        BATCHES_AFTER_PAUSE,
        /// Likewise, but every minute.
        RARE_BATCHES_AFTER_PAUSE,
        /// Likewise, but every two minutes.
        VERY_RARE_BATCHES_AFTER_PAUSE,

        /// After a pause, it waits once for two minutes.
        WAITS_LONG_AFTER_PAUSE,

        /// The request stores the id until a pause. Then a worker does, once the writes have
        /// stopped.
        STARVES_AFTER_PAUSE,

        /// The request stores the id until a pause, and then a worker that is a little too slow.
        DEFERS_QUIETLY_AFTER_PAUSE,

        /// Likewise, but the worker is a little faster than the load, and first waits for five
        /// seconds.
        CATCHES_UP_QUIETLY_AFTER_PAUSE,
        /// The request stores the id, except that it drops every fourth after a pause.
        DROPS_AFTER_PAUSE,
        /// After a pause, it works off a backlog, and then stores each job a little later than the
        /// one before.
        CREEPS_AFTER_PAUSE,

        /// After a pause, it stores every fifteenth job later than the one before, from 3 s on.
        FEW_LATER_AND_LATER,

        /// After a pause, it stores every fifteenth job five seconds late.
        FEW_RETRIED_AFTER_PAUSE,

        /// After a pause, it stores each job eight seconds late.
        LATE_AFTER_PAUSE,
        /// After a pause, it waits for forty seconds, as for a session to expire.
        WAITS_AFTER_PAUSE,
        /// The request stores the id until a pause, and then a worker that is too slow.
        DEFERS_AFTER_PAUSE,
        /// Likewise, and the response to a deferred write has status 202.
        ACCEPTS_AFTER_PAUSE,
        /// Likewise, but the worker is fast.
        ACCEPTS_BRIEFLY_AFTER_PAUSE,
        /// The request stores the id, except for nine seconds after a pause.
        HOLDS_AFTER_PAUSE,
        /// It stores each job after five seconds, and a little later than the one before.
        CREEPING,
        /// After a pause, it stores every fifteenth job twenty seconds late.
        FEW_LATE_AFTER_PAUSE,
        /// It does so from the start, as if it retried them.
        FEW_ALWAYS_LATE,
        /// After a pause, it never stores every fifteenth job.
        FEW_STUCK_AFTER_PAUSE,
        /// After a pause, every fifteenth job waits until forty seconds have passed.
        FEW_WAIT_AFTER_PAUSE,
        /// It takes twenty seconds to start, and is then fast.
        SLOW_START,
        /// It takes twenty seconds to start, and then stores each job eight seconds late.
        SLOW_START_THEN_LATE
    }

    private final List<String> stored = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService copier = Executors.newSingleThreadExecutor();
    private final Deque<String> stack = new ArrayDeque<>();
    private final Worker worker;
    private int jobs;
    private volatile long lastRequest;
    private long busyUntil;
    private volatile boolean wasPaused;
    private long resumedAt;

    private QueueService(Worker worker) {
        this.worker = worker;
    }

    /// @param arguments the worker, and optionally a host that gets a copy of each write
    public static void main(String... arguments) throws IOException {
        var service = new QueueService(Worker.valueOf(arguments[0]));
        var server = HttpServer.create(new InetSocketAddress(8080), 100);
        server.createContext(
                "/",
                call -> {
                    try (call) {
                        var id =
                                new String(
                                        call.getRequestBody().readAllBytes(),
                                        StandardCharsets.UTF_8);
                        int status = id.isEmpty() ? 200 : service.accept(id);
                        if (!id.isEmpty() && arguments.length > 1 && isFromClient(call)) {
                            service.copier.submit(() -> copyTo(arguments[1], id));
                        }
                        var body = id.isEmpty() ? String.join("\n", service.stored) : "ok";
                        call.sendResponseHeaders(status, 0);
                        call.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
                    }
                });
        server.start();
    }

    private static boolean isFromClient(HttpExchange call) {
        return call.getRequestURI().getQuery() == null;
    }

    private static Void copyTo(String host, String id) throws IOException {
        var request = URI.create("http://" + host + ":8080/?copy").toURL().openConnection();
        request.setDoOutput(true);
        request.getOutputStream().write(id.getBytes(StandardCharsets.UTF_8));
        request.getInputStream().close();
        return null;
    }

    /// @return the status of the response
    private int accept(String id) {
        long now = System.currentTimeMillis();
        if (++jobs > 2 && now - lastRequest > 3000 && !wasPaused) {
            wasPaused = true;
            resumedAt = now;
            busyUntil = worker == Worker.WAITS_AFTER_PAUSE ? now + 40_000 : busyUntil;
            busyUntil = worker == Worker.BARELY_CATCHES_UP ? now + 30_000 : busyUntil;
            busyUntil = worker == Worker.CATCHES_UP_QUIETLY_AFTER_PAUSE ? now + 5000 : busyUntil;
        }
        lastRequest = now;
        if (worker == Worker.DROPS_AFTER_PAUSE && wasPaused && jobs % 4 == 0) {
            return 200;
        }
        boolean isOverdue = busyUntil - now > 2000;
        boolean isOneOfFew = jobs % 15 == 0;
        long delay =
                switch (worker) {
                    case NONE, DROPS_AFTER_PAUSE -> 0;
                    case CATCHES_UP_QUIETLY_AFTER_PAUSE -> wasPaused ? enqueue(now, 200) : 0;
                    case STEADY -> enqueue(now, 220);
                    case TOO_SLOW -> enqueue(now, 600);
                    case TOO_SLOW_AFTER_PAUSE -> wasPaused ? enqueue(now, 600) : 100;
                    case BARELY_CATCHES_UP -> enqueue(now, 245);
                    case STARVES_JOBS_BEFORE_PAUSE -> 100;
                    case NEWEST_FIRST -> enqueue(now, 200);
                    case NEWEST_FIRST_TOO_SLOW -> enqueue(now, 265);
                    case NEWEST_FIRST_TOO_SLOW_AFTER_PAUSE -> enqueue(now, wasPaused ? 270 : 50);
                    case REDELIVERING -> enqueue(now, isOverdue ? 600 : 200);
                    case ONE_PARTITION_REDELIVERING ->
                            jobs % 10 == 0 ? enqueue(now, wasPaused ? 6000 : 100) : 100;
                    case ALWAYS_LATE -> 8000;
                    case BATCHES -> jobs == 1 ? 1000 : 20_000 - now % 20_000;
                    case BATCHES_FROM_START -> jobs == 1 ? 20_000 : 20_000 - now % 20_000;
                    case BATCHES_AFTER_PAUSE -> wasPaused ? 20_000 - now % 20_000 : 100;
                    case RARE_BATCHES_AFTER_PAUSE ->
                            wasPaused ? 60_000 - (now - resumedAt) % 60_000 : 100;
                    case VERY_RARE_BATCHES_AFTER_PAUSE ->
                            wasPaused ? 120_000 - (now - resumedAt) % 120_000 : 100;
                    case WAITS_LONG_AFTER_PAUSE ->
                            wasPaused ? Math.max(100, resumedAt + 120_000 - now) : 100;
                    case STARVES_AFTER_PAUSE -> 0;
                    case DEFERS_QUIETLY_AFTER_PAUSE -> wasPaused ? enqueue(now, 400) : 0;
                    case CREEPS_AFTER_PAUSE ->
                            5000
                                    + (!wasPaused
                                            ? 0
                                            : now - resumedAt < 4000
                                                    ? 15_000
                                                    : (now - resumedAt) / 60);
                    case FEW_LATER_AND_LATER ->
                            wasPaused && isOneOfFew ? 3000 + (now - resumedAt) / 4 : 100;
                    case FEW_RETRIED_AFTER_PAUSE -> wasPaused && isOneOfFew ? 5000 : 100;
                    case LATE_AFTER_PAUSE -> wasPaused ? 8000 : 100;
                    case WAITS_AFTER_PAUSE -> enqueue(now, 50);
                    case DEFERS_AFTER_PAUSE, ACCEPTS_AFTER_PAUSE ->
                            wasPaused ? enqueue(now, 600) : 0;
                    case ACCEPTS_BRIEFLY_AFTER_PAUSE -> wasPaused ? 100 : 0;
                    case HOLDS_AFTER_PAUSE -> wasPaused ? Math.max(0, resumedAt + 9000 - now) : 0;
                    case CREEPING -> 5000 + 15L * jobs;
                    case FEW_LATE_AFTER_PAUSE -> wasPaused && isOneOfFew ? 20_000 : 100;
                    case FEW_ALWAYS_LATE -> jobs % 15 == 5 ? 20_000 : 100;
                    case FEW_STUCK_AFTER_PAUSE -> wasPaused && isOneOfFew ? Integer.MAX_VALUE : 100;
                    case FEW_WAIT_AFTER_PAUSE ->
                            wasPaused && isOneOfFew ? Math.max(100, resumedAt + 40_000 - now) : 100;
                    case SLOW_START -> jobs == 1 ? 20_000 : 100;
                    case SLOW_START_THEN_LATE -> jobs == 1 ? 20_000 : 8000;
                };
        if (worker == Worker.STARVES_AFTER_PAUSE && wasPaused
                || worker == Worker.STARVES_JOBS_BEFORE_PAUSE && jobs > 23 && !wasPaused) {
            storeWhenIdle(id);
        } else if (takesNewestFirst()) {
            timer.execute(() -> stack.push(id));
            timer.schedule(() -> stored.add(stack.pop()), delay, TimeUnit.MILLISECONDS);
        } else if (delay == 0) {
            stored.add(id);
        } else {
            timer.schedule(() -> stored.add(id), delay, TimeUnit.MILLISECONDS);
        }
        boolean saysSo =
                worker == Worker.ACCEPTS_AFTER_PAUSE
                        || worker == Worker.ACCEPTS_BRIEFLY_AFTER_PAUSE;
        return saysSo && delay > 0 ? 202 : 200;
    }

    private boolean takesNewestFirst() {
        return worker == Worker.NEWEST_FIRST
                || worker == Worker.NEWEST_FIRST_TOO_SLOW
                || worker == Worker.NEWEST_FIRST_TOO_SLOW_AFTER_PAUSE;
    }

    private void storeWhenIdle(String id) {
        if (wasPaused && System.currentTimeMillis() - lastRequest > 1500) {
            stored.add(id);
        } else {
            timer.schedule(() -> storeWhenIdle(id), 500, TimeUnit.MILLISECONDS);
        }
    }

    private long enqueue(long now, long millis) {
        busyUntil = Math.max(busyUntil, now) + millis;
        return busyUntil - now;
    }
}
