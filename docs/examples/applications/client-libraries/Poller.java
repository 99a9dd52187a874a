import io.faultline.client.Calls;
import io.lettuce.core.RedisClient;
import io.lettuce.core.api.StatefulRedisConnection;

import java.time.Duration;

/// Sends `PING` every second, over one Lettuce connection.
class Poller {

    private final RedisClient client = RedisClient.create("redis://redis?timeout=2s");
    private StatefulRedisConnection<String, String> connection;

    /// @param reconnect `true` to replace the connection after each failure
    public static void main(String... reconnect) throws InterruptedException {
        var poller = new Poller();
        while (true) {
            Thread.sleep(Duration.ofSeconds(1));
            if (!Calls.make("ping redis", poller::ping) && Boolean.parseBoolean(reconnect[0])) {
                poller.disconnect();
            }
        }
    }

    private String ping() {
        if (connection == null) {
            connection = client.connect();
        }
        return connection.sync().ping();
    }

    private void disconnect() {
        if (connection != null) {
            connection.closeAsync();
            connection = null;
        }
    }
}
