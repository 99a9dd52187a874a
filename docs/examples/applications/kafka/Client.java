import io.faultline.client.Entries;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Sends entries to a topic, and reads all of it.
class Client {

    private static final Map<String, Object> BROKERS =
            Map.of("bootstrap.servers", "kafka1:9092,kafka2:9092,kafka3:9092");

    /// @param args `write` or `look`
    public static void main(String... args) throws Exception {
        if (args[0].equals("write")) {
            var producer =
                    new KafkaProducer<>(BROKERS, new StringSerializer(), new StringSerializer());
            Entries.write(
                    Duration.ofMillis(200),
                    entry -> producer.send(new ProducerRecord<>("entries", entry)).get());
        } else {
            Entries.verify(List.of("topic"), _ -> read());
        }
    }

    private static List<String> read() {
        var partition = new TopicPartition("entries", 0);
        try (var consumer =
                new KafkaConsumer<>(BROKERS, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            var entries = new ArrayList<String>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> entries.add(record.value()));
            }
            return entries;
        }
    }
}
