import io.faultline.client.Entries;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;

/// Places orders continuously, and verifies them later.
class Client {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(1)).build();

    /// @param args `write` to place orders, or `look` to verify them
    public static void main(String... args) throws Exception {
        if (args[0].equals("write")) {
            Entries.write(Duration.ofMillis(200), entry -> ask("POST", "/" + entry));
        } else {
            Entries.verify(
                    List.of("shop"),
                    _ -> List.of(ask("GET", "").replaceAll("[\\[\\]\"]", "").split(",")));
        }
    }

    private static String ask(String method, String path) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create("http://shop:8080/orders" + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .timeout(Duration.ofSeconds(1))
                        .build();
        var answer = HTTP.send(request, BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IOException("status " + answer.statusCode());
        }
        return answer.body();
    }
}
