import io.faultline.client.Calls;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

import java.time.Duration;
import java.util.Properties;

/// Publishes a heartbeat every second, with one `KafkaProducer`.
class Publisher {

    public static void main(String... args) throws InterruptedException {
        var settings = new Properties();
        settings.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, "kafka:9092");
        settings.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, 2_000);
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 4_000);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, 4_000);
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(settings, text, text)) {
            var heartbeat = new ProducerRecord<String, String>("heartbeats", "alive");
            while (true) {
                Thread.sleep(Duration.ofSeconds(1));
                Calls.make("send heartbeat", () -> producer.send(heartbeat).get().toString());
            }
        }
    }
}
