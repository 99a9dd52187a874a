import io.faultline.client.Calls;

import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// Polls a URL at random intervals, with one shared `OkHttpClient`.
class Client {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// @param url the URL to poll
    public static void main(String... url) throws InterruptedException {
        var http =
                new OkHttpClient.Builder()
                        .protocols(List.of(Protocol.H2_PRIOR_KNOWLEDGE))
                        .connectTimeout(TIMEOUT)
                        .readTimeout(TIMEOUT)
                        .writeTimeout(TIMEOUT)
                        .build();
        var request = new Request.Builder().url(url[0]).build();
        while (true) {
            Thread.sleep(ThreadLocalRandom.current().nextInt(3_000));
            Calls.make(
                    "read status",
                    () -> {
                        try (var response = http.newCall(request).execute()) {
                            return response.body().string();
                        }
                    });
        }
    }
}
