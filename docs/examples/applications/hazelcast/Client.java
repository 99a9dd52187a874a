import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;

import io.faultline.client.Entries;

import java.time.Duration;
import java.util.List;

/// Puts entries into a map, and verifies them.
class Client {

    /// @param args `write` or `look`
    public static void main(String... args) throws Exception {
        var config = new ClientConfig();
        config.getNetworkConfig().addAddress("hazelcast1", "hazelcast2", "hazelcast3");
        var cluster = HazelcastClient.newHazelcastClient(config);
        var entries = cluster.<String, Integer>getMap("entries");
        if (args[0].equals("write")) {
            Entries.write(Duration.ofMillis(200), entry -> entries.set(entry, 1));
        } else {
            Entries.verify(List.of("map"), _ -> entries.keySet());
            cluster.shutdown();
        }
    }
}
