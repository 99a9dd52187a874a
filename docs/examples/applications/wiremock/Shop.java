import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;

/// Accepts orders, and charges each at a payment provider whose address is in the code.
public final class Shop {

    private static final URI CHARGES = URI.create("https://api.payments.example/v1/charges");
    private static final int ATTEMPTS = 5;

    private final HttpClient provider =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> orders = new CopyOnWriteArrayList<>();

    public static void main(String[] args) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/orders", new Shop()::handle);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestMethod().equals("GET")) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(String.join("\n", orders).getBytes(StandardCharsets.UTF_8));
                return;
            }
            var order =
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            boolean isPaid = charge(order);
            if (isPaid) {
                orders.add(order);
            }
            exchange.sendResponseHeaders(isPaid ? 201 : 502, -1);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// The bug: after a timeout, the provider may already have made the charge.
    private boolean charge(String order) throws InterruptedException {
        var request =
                HttpRequest.newBuilder(CHARGES)
                        .timeout(Duration.ofSeconds(1))
                        .POST(HttpRequest.BodyPublishers.ofString(order));
        if (Boolean.getBoolean("idempotent")) {
            request.header("Idempotency-Key", order);
        }
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            try {
                return provider.send(request.build(), HttpResponse.BodyHandlers.discarding())
                                .statusCode()
                        == 201;
            } catch (IOException e) {
                System.out.println("WARN attempt " + attempt + " to charge " + order + ": " + e);
            }
        }
        return false;
    }
}
