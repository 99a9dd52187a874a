package io.faultline.scenario;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/// An HTTP service that keeps orders, values, lists and accounts in memory, with at most one
/// defect. Requests are `METHOD /resource/argument/…`.
public final class DefectiveShop {

    public enum Flaw {
        NONE,
        /// It stores a retried order again.
        NO_DEDUPLICATION,
        /// It acknowledges one order in ten without storing it.
        DROPS,
        /// It stores an order 400 ms after it has acknowledged it.
        WRITES_BEHIND,
        /// It publishes one order in ten too late, after others.
        PUBLISHES_LATE,
        /// It does not publish one order in ten.
        DUAL_WRITE,
        /// It writes back what it has read, without a lock.
        NO_LOCK,
        /// Transactions read the latest committed state.
        READS_COMMITTED,
        /// Transactions conflict only if they append to the same list.
        SNAPSHOTS,
        /// Aborted transactions are not rolled back.
        NO_ROLLBACK,
        /// It refuses every order but the first.
        TAKES_ONE_ORDER,
        /// It answers 503 during its first 8 seconds.
        STARTS_SLOWLY
    }

    private record Response(int status, String body) {
        static final Response OK = new Response(200, "");
    }

    private static final long WORK_MILLIS = 20;

    private final Flaw flaw;
    private final long startNanos = System.nanoTime();
    private final List<String> orders = new ArrayList<>();
    private final List<String> publishedEvents = new ArrayList<>();
    private final Map<String, String> values = new HashMap<>();
    private final int[] balances = {100, 100, 100};
    private int orderRequestCount;

    private DefectiveShop(Flaw flaw) {
        this.flaw = flaw;
    }

    public static void main(String... arguments) throws IOException {
        var shop = new DefectiveShop(Flaw.valueOf(arguments[0]));
        var server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", shop::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            var path = exchange.getRequestURI().getPath().substring(1).split("/");
            var response =
                    flaw == Flaw.STARTS_SLOWLY && System.nanoTime() - startNanos < 8e9
                            ? new Response(503, "starting")
                            : respond(
                                    exchange.getRequestMethod(),
                                    path,
                                    exchange.getRequestHeaders().getFirst("Idempotency-Key"),
                                    body);
            var bytes = response.body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(response.status, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    /// Threads run until they block, so only [#simulateWork] lets another request in.
    private Response respond(String method, String[] path, String key, String body) {
        return switch (method + " " + path[0]) {
            case "POST orders" ->
                    body.equals("{\"item\":\"book\",\"tags\":[1,true,null]}")
                            ? placeOrder(key)
                            : new Response(400, body);
            case "GET orders" ->
                    path.length == 1
                            ? jsonResponse(orders, "{\"key\":\"%s\"}")
                            : new Response(orders.contains(path[1]) ? 200 : 404, "");
            case "GET events" -> jsonResponse(publishedEvents, "\"%s\"");
            case "PUT values" -> update(path[1], body, false);
            case "POST values" -> update(path[1], body, true);
            case "GET values" ->
                    values.containsKey(path[1])
                            ? new Response(200, values.get(path[1]))
                            : new Response(404, "");
            case "POST transfers" -> transfer(body.replaceAll("[\\[\\]]", "").split(","));
            case "GET accounts" ->
                    jsonResponse(
                            List.of(balances[0], balances[1], balances[2]), "{\"balance\":%s}");
            case "POST transactions" ->
                    runTransaction(
                            body.replace("\"", "").replaceAll("^\\[\\[|]]$", "").split("],\\["));
            default -> new Response(404, "no such resource");
        };
    }

    private static Response jsonResponse(List<?> items, String format) {
        return new Response(
                200,
                items.stream().map(format::formatted).collect(Collectors.joining(",", "[", "]")));
    }

    private static void simulateWork(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void runLater(long millis, Runnable action) {
        new Thread(
                        () -> {
                            simulateWork(millis);
                            action.run();
                        })
                .start();
    }

    private Response placeOrder(String key) {
        if (flaw == Flaw.TAKES_ONE_ORDER && !orders.isEmpty()) {
            return new Response(409, "");
        }
        boolean isTenth = ++orderRequestCount % 10 == 0;
        if (flaw == Flaw.DROPS && isTenth
                || flaw != Flaw.NO_DEDUPLICATION && orders.contains(key)) {
            return Response.OK;
        }
        if (flaw == Flaw.WRITES_BEHIND) {
            runLater(400, () -> orders.add(key));
        } else {
            orders.add(key);
        }
        if (flaw != Flaw.DUAL_WRITE || !isTenth) {
            runLater(
                    flaw == Flaw.PUBLISHES_LATE && isTenth ? 900 : 100,
                    () -> publishedEvents.addAll(List.of(key, key)));
        }
        return Response.OK;
    }

    private Response update(String key, String id, boolean appends) {
        var before = values.getOrDefault(key, "");
        simulateWork(WORK_MILLIS);
        if (flaw == Flaw.WRITES_BEHIND) {
            runLater(400, () -> values.put(key, id));
        } else {
            values.put(
                    key,
                    appends
                            ? (flaw == Flaw.NO_LOCK ? before : values.getOrDefault(key, ""))
                                    + " "
                                    + id
                            : id);
        }
        return Response.OK;
    }

    private Response transfer(String... arguments) {
        int from = Integer.parseInt(arguments[0]);
        int amount = Integer.parseInt(arguments[2]);
        int before = balances[from];
        simulateWork(WORK_MILLIS);
        balances[from] = (flaw == Flaw.NO_LOCK ? before : balances[from]) - amount;
        balances[Integer.parseInt(arguments[1])] += amount;
        return Response.OK;
    }

    /// Aborts if a list that it guards has changed since it was read.
    private Response runTransaction(String... operations) {
        var snapshot = new HashMap<>(values);
        var guarded = new HashMap<String, String>();
        var own = new HashMap<String, String>();
        var results = new ArrayList<String>();
        for (var operation : operations) {
            simulateWork(WORK_MILLIS);
            var parts = operation.split(",");
            var key = parts[1];
            var base =
                    guarded.getOrDefault(
                            key,
                            (flaw == Flaw.READS_COMMITTED ? values : snapshot)
                                    .getOrDefault(key, ""));
            boolean appends = parts[0].equals("append");
            if (appends || flaw != Flaw.READS_COMMITTED && flaw != Flaw.SNAPSHOTS) {
                guarded.put(key, base);
            }
            if (appends) {
                own.merge(key, " " + parts[2], String::concat);
            }
            var result =
                    appends
                            ? parts[2]
                            : "["
                                    + (base + own.getOrDefault(key, "")).strip().replace(' ', ',')
                                    + "]";
            results.add("[\"%s\",\"%s\",%s]".formatted(parts[0], key, result));
        }
        boolean commits =
                guarded.entrySet().stream()
                        .allMatch(it -> it.getValue().equals(values.getOrDefault(it.getKey(), "")));
        if (commits || flaw == Flaw.NO_ROLLBACK) {
            own.forEach((key, items) -> values.merge(key, items, String::concat));
        }
        return commits ? jsonResponse(results, "%s") : new Response(409, "conflict");
    }
}
