package io.faultline.driver;

import io.faultline.jdk.GuestReport.Status;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/// The main class of the built-in test client, which runs on a simulated host and executes a client
/// that the scenario declares (HTTP, SQL, Kafka, Redis or MongoDB). It waits until the service
/// works, sends load, and reads the final state during the verify phase.
public final class ClientDriver {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    private static final int CONNECT_TIMEOUT_MILLIS = 2000;

    /// More sessions than this look at the phase less often, so that idle ones cost nothing.
    private static final int SESSIONS_PER_POLL = 16;

    /// The final state is read several times, so that lagging replicas can be compared.
    public static final int FINAL_READ_ROUNDS = 4;

    private final DriverArguments settings;
    private final boolean isRestart = RunPhase.CHAOS.hasBegun();
    private final OperationMix workload;
    private final Optional<VariedLoad> variedLoad;
    private final Duration sessionPollInterval;

    /// The earliest time of the next final write; empty before the first.
    private OptionalLong nextProbeNanos = OptionalLong.empty();

    private ClientDriver(DriverArguments settings) throws GeneralSecurityException {
        this.settings = settings;
        sessionPollInterval =
                POLL_INTERVAL.multipliedBy(
                        Math.ceilDiv(settings.requiredInt("concurrency"), SESSIONS_PER_POLL));
        // A restarted client cannot tell how much of the profile has passed.
        variedLoad = settings.optionalText("load").filter(_ -> !isRestart).map(VariedLoad::new);
        var http =
                settings.hasSection("http")
                        ? new HttpTransport(
                                settings.section("http"),
                                new SessionSetup(settings.section("setup"), isRestart))
                        : null;
        var kafka = settings.hasSection("kafka") ? kafkaTransport(settings.section("kafka")) : null;
        var sql = settings.hasSection("sql") ? new SqlTransport(settings.section("sql")) : null;
        var redis = settings.hasSection("redis") ? redisTransport(settings.section("redis")) : null;
        var mongoDb =
                settings.hasSection("mongodb")
                        ? mongoDbTransport(settings.section("mongodb"))
                        : null;
        var endpoints = new LinkedHashMap<String, ServiceOperation>();
        for (var name : settings.spaceSeparatedValues("operations")) {
            var request = settings.section(name);
            var other =
                    request.optionalText("topic").isPresent()
                            ? kafka
                            : request.hasSection("command")
                                    ? redis
                                    : request.optionalText("collection").isPresent()
                                            ? mongoDb
                                            : sql;
            endpoints.put(
                    name,
                    new ServiceOperation(
                            request.optionalText("path").isPresent() ? http : other, request));
        }
        var ids =
                new UniqueIds(
                        settings.requiredText("name"),
                        settings.requiredInt("index"),
                        IdFormat.valueOf(settings.requiredText("id")),
                        settings.requiredInt("keys"),
                        isRestart);
        if (endpoints.containsKey("transfer")) {
            workload = new BankMix(ids, settings.spaceSeparatedValues("accounts"), endpoints);
        } else if (endpoints.containsKey("transaction")) {
            workload = new TransactionMix(ids, endpoints);
        } else if (endpoints.size() == 1) {
            workload = new AvailabilityMix(endpoints.get("read"));
        } else {
            workload =
                    endpoints.containsKey("list")
                            ? new SetMix(ids, endpoints)
                            : new KeyValueMix(ids, endpoints);
        }
    }

    /// Kafka's classes are on the class path only if the client uses them.
    private static Transport kafkaTransport(DriverArguments settings) {
        return new KafkaTransport(settings);
    }

    /// Likewise for Jedis.
    private static Transport redisTransport(DriverArguments settings) {
        return new RedisTransport(settings);
    }

    /// Likewise for MongoDB's driver.
    private static Transport mongoDbTransport(DriverArguments settings) {
        return new MongoDbTransport(settings);
    }

    /// @param arguments see [DriverArguments]
    public static void main(String... arguments)
            throws InterruptedException, GeneralSecurityException {
        var driver = new ClientDriver(DriverArguments.of(arguments));
        if (!driver.isRestart) {
            driver.awaitService();
        }
        driver.watchDeferredWrites();
        if (driver.settings.optionalText("audit").isPresent()) {
            driver.startAudits();
        }
        if (driver.settings.optionalText("arrivals").isPresent()) {
            driver.sendOpenLoop();
        } else {
            driver.sendLoad();
        }
        driver.awaitVerify();
        driver.readFinalState();
    }

    private void awaitVerify() throws InterruptedException {
        boolean hasResumed = false;

        for (var phase = RunPhase.current(); phase != RunPhase.VERIFY; phase = RunPhase.current()) {

            if (phase == RunPhase.EXTENDED_LOAD && !hasResumed) {
                hasResumed = true;
                resumeLoad();
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private WatchPolicy watchPolicy() {
        return WatchPolicy.valueOf(settings.requiredText("watch"));
    }

    private void watchDeferredWrites() {
        var policy = watchPolicy();
        if (!(workload instanceof SetMix set)) {
            return;
        }
        if (policy.beginsAtOnce() || isRestart && DeferralMark.exists()) {
            startWatches(set, policy);
            return;
        }
        set.whenDeferred(() -> {
            startWatches(set, policy);
            DeferralMark.create();
        });
    }

    private static void startWatches(SetMix set, WatchPolicy policy) {
        for (var watch : set.createWatches(policy.minPause())) {
            startThread("watch", watch::watch);
        }
    }

    private void startAudits() {
        var audit =
                new SetAudit(
                        settings.spaceSeparatedValues("audit").stream()
                                .map(SetAudit.Damage::valueOf)
                                .toList());
        startThread("audit", () -> ((SetMix) workload).serve(audit));
    }

    /// Starts new sessions, because the first ones may still be trying their last writes.
    private void resumeLoad() {
        int concurrency = settings.requiredInt("concurrency");
        for (int i = concurrency + 1; i <= 2 * concurrency; i++) {
            var session = new ClientSession(Integer.toString(i), i - concurrency);
            startThread(
                    "session-" + i,
                    () -> {
                        long began = System.nanoTime();
                        while (awaitUnless(RunPhase.VERIFY, nextDueTime(began))) {
                            began = System.nanoTime();
                            runNextOperation(session);
                        }
                    });
        }
    }

    /// When a session's next operation is due, given when it began the last one.
    private long nextDueTime(long began) {
        double meanNanos =
                1e9
                        * settings.requiredInt("concurrency")
                        / Double.parseDouble(settings.requiredText("rate"));
        return began + (long) (meanNanos * ThreadLocalRandom.current().nextExponential());
    }

    private void awaitService() throws InterruptedException {
        var session = new ClientSession("setup", 0);
        for (var reported = ""; true; Thread.sleep(RETRY_DELAY)) {
            try {
                probeHosts(settings.section("http"));
                probeHosts(settings.section("kafka"));
                workload.warmUp(session);
                ClientSession.reportStatus(Status.READY, "");
                return;
            } catch (RequestException e) {
                if (!e.getMessage().equals(reported)) {
                    reported = e.getMessage();
                    boolean isDown =
                            e.reason() == RequestException.Cause.DOWN
                                    || e.reason() == RequestException.Cause.UNAVAILABLE;
                    var status = isDown ? Status.WAITING : Status.MISCONFIGURED;
                    ClientSession.reportStatus(status, e.logText());
                }
            }
        }
    }

    private static void probeHosts(DriverArguments service) throws RequestException {
        for (var host : service.spaceSeparatedValues("hosts")) {
            try (var socket = new Socket()) {
                socket.connect(
                        new InetSocketAddress(host, service.requiredInt("port")),
                        CONNECT_TIMEOUT_MILLIS);
            } catch (IOException e) {
                throw new RequestException(
                        "cannot connect to %s:%s: %s"
                                .formatted(host, service.requiredText("port"), e.getMessage()));
            }
        }
    }

    /// Each arrival takes an idle session, or a new one.
    private void sendOpenLoop() throws InterruptedException {
        var arrivals = new OpenLoop(settings, variedLoad, isRestart);
        var idle = new ConcurrentLinkedQueue<ClientSession>();
        for (int count = 0; arrivals.awaitArrival(); ) {
            var session =
                    idle.isEmpty()
                            ? new ClientSession(Integer.toString(++count), count)
                            : idle.remove();
            startThread(
                    "session-" + session.name(),
                    () -> {
                        runNextOperation(session);
                        idle.add(session);
                    });
        }
    }

    private void sendLoad() {
        int concurrency = settings.requiredInt("concurrency");
        for (int i = 1; i <= concurrency; i++) {
            var session = new ClientSession(Integer.toString(i), i);
            startThread("session-" + i, () -> sendLoad(session));
        }
    }

    /// Operations are due at random intervals. One that is due while the session still waits for a
    /// response begins right after it, and there is no backlog.
    private void sendLoad(ClientSession session) throws InterruptedException {
        long began = System.nanoTime();
        while (awaitNextOperation(nextDueTime(began))) {
            began = System.nanoTime();
            runNextOperation(session);
        }
        if (settings.optionalText("probes").isPresent()) {
            probeWrite(session);
        }
    }

    /// Writes until it succeeds, which shows that writes work again after the faults. It does not
    /// begin during the final reads, which need a settled state.
    private void probeWrite(ClientSession session) throws InterruptedException {
        awaitProbeTurn();
        boolean isDone = RunPhase.VERIFY.hasBegun();
        while (!isDone) {
            try {
                workload.sendWrite(session);
                isDone = true;
            } catch (RequestException _) {
                Thread.sleep(RETRY_DELAY);
                awaitProbeTurn();
            }
        }
    }

    /// Keeps the final writes of all sessions together to the client's rate. A few sessions cannot
    /// exceed it, because each waits before it retries.
    private void awaitProbeTurn() throws InterruptedException {
        long interval = (long) (1e9 / Double.parseDouble(settings.requiredText("rate")));
        if (settings.requiredInt("concurrency") <= RETRY_DELAY.toNanos() / Math.max(1, interval)) {
            return;
        }
        long wait;
        synchronized (this) {
            long now = System.nanoTime();
            wait = Math.max(0, nextProbeNanos.orElse(now) - now);
            nextProbeNanos = OptionalLong.of(now + wait + interval);
        }
        if (wait > 0) {
            Thread.sleep(Duration.ofNanos(wait));
        }
    }

    private void runNextOperation(ClientSession session) throws InterruptedException {
        try {
            workload.runNextOperation(session);
        } catch (RequestException _) {
            // The history has the outcome.
        }
    }

    private boolean awaitNextOperation(long due) throws InterruptedException {
        return variedLoad.isPresent()
                ? variedLoad
                        .get()
                        .awaitUnlessQuiet(
                                Duration.ofNanos(due - System.nanoTime()), sessionPollInterval)
                : awaitUnless(RunPhase.QUIET, due);
    }

    private boolean awaitUnless(RunPhase phase, long due) throws InterruptedException {
        while (!phase.hasBegun()) {
            long left = due - System.nanoTime();
            if (left <= 0) {
                return true;
            }
            Thread.sleep(Duration.ofNanos(Math.min(left, sessionPollInterval.toNanos())));
        }
        return false;
    }

    private void readFinalState() {
        List<OperationMix.Action> reads = workload.finalReads();
        var left = new AtomicInteger(reads.size());
        for (int i = 0; i < reads.size(); i++) {
            var read = reads.get(i);
            var session = new ClientSession("final", i);
            startThread("final-read-" + (i + 1), () -> repeatFinalRead(read, session, left));
        }
    }

    private void repeatFinalRead(
            OperationMix.Action read, ClientSession session, AtomicInteger left)
            throws InterruptedException {
        boolean hasSucceeded = false;
        while (true) {
            try {
                read.run(session);
                if (!hasSucceeded && left.decrementAndGet() == 0) {
                    ClientSession.reportStatus(Status.DONE, "");
                }
                hasSucceeded = true;
                Thread.sleep(settings.duration("verify").dividedBy(FINAL_READ_ROUNDS));
            } catch (RequestException e) {
                if (!hasSucceeded) {
                    ClientSession.reportStatus(Status.UNREAD, e.logText());
                }
                Thread.sleep(RETRY_DELAY);
            }
        }
    }

    @FunctionalInterface
    private interface Loop {
        void run() throws InterruptedException;
    }

    private static void startThread(String name, Loop loop) {
        var thread =
                new Thread(
                        () -> {
                            try {
                                loop.run();
                            } catch (InterruptedException _) {
                                Thread.currentThread().interrupt();
                            }
                        },
                        name);
        thread.start();
    }
}
