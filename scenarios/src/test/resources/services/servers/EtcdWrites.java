import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/// Asks the three members in turn, through etcd's JSON gateway.
class EtcdWrites extends Writes {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicInteger requests = new AtomicInteger();

    public static void main(String... arguments) throws InterruptedException {
        new EtcdWrites().run(arguments[0]);
    }

    private JsonObject post(String operation, String body)
            throws IOException, InterruptedException {
        var member = "db" + (requests.incrementAndGet() % 3 + 1);
        var request =
                HttpRequest.newBuilder(URI.create("http://" + member + ":2379/v3/kv/" + operation))
                        .timeout(Duration.ofSeconds(2))
                        .POST(HttpRequest.BodyPublishers.ofString(body));
        var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(response.body());
        }
        return JsonParser.parseString(response.body()).getAsJsonObject();
    }

    @Override
    void store(int id) throws IOException, InterruptedException {
        var key = ByteBuffer.allocate(Integer.BYTES).putInt(id).array();
        post("put", "{\"key\": \"" + Base64.getEncoder().encodeToString(key) + "\"}");
    }

    @Override
    Set<Integer> stored() throws IOException, InterruptedException {
        var ids = new HashSet<Integer>();
        var all = post("range", "{\"key\": \"AA==\", \"range_end\": \"AA==\"}");
        for (var pair : all.getAsJsonArray("kvs")) {
            var key = Base64.getDecoder().decode(pair.getAsJsonObject().get("key").getAsString());
            ids.add(ByteBuffer.wrap(key).getInt());
        }
        return ids;
    }
}
