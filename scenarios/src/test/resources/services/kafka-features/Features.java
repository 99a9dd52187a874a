import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Prints a cluster's features, and passes a record from a transaction to a group of the new
/// protocol.
class Features {

    public static void main(String... arguments) throws Exception {
        try (var admin = Admin.create(settings(Map.of()))) {
            var features = admin.describeFeatures().featureMetadata().get().finalizedFeatures();
            features.forEach(
                    (name, range) -> System.out.println(name + " " + range.maxVersionLevel()));
        }
        var text = new StringSerializer();
        try (var producer =
                new KafkaProducer<>(settings(Map.of("transactional.id", "one")), text, text)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("greetings", "hello"));
            producer.commitTransaction();
        }
        var group =
                Map.of(
                        "group.id",
                        "readers",
                        "group.protocol",
                        "consumer",
                        "auto.offset.reset",
                        "earliest");
        try (var consumer =
                new KafkaConsumer<>(
                        settings(group), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("greetings"));
            consumer.poll(Duration.ofSeconds(12))
                    .forEach(record -> System.out.println("consumed " + record.value()));
        }
    }

    private static Map<String, Object> settings(Map<String, String> own) {
        var settings = new HashMap<String, Object>(own);
        settings.put("bootstrap.servers", "kafka1:9092");
        return settings;
    }
}
