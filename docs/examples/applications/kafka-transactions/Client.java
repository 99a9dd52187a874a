import io.faultline.client.Entries;
import io.faultline.client.RefusedException;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;

/// Sends each entry to two topics in one transaction, which it commits or aborts; or reads both.
class Client {

    private static final List<String> TOPICS = List.of("orders", "invoices");
    private static final String BROKER = "kafka:9092";

    private Producer<String, String> producer;

    /// @param args `write` and the version of the transaction protocol, or `read`
    public static void main(String... args) throws Exception {
        if (args[0].equals("write")) {
            useProtocol(Short.parseShort(args[1]));
            Entries.write(Duration.ofMillis(50), new Client()::write);
        } else {
            Entries.verify(TOPICS, Client::read);
        }
    }

    /// A new cluster has version 2, so version 1 is a downgrade.
    private static void useProtocol(short version) throws InterruptedException, ExecutionException {
        try (var admin = Admin.create(Map.of("bootstrap.servers", BROKER))) {
            var update = new FeatureUpdate(version, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
            admin.updateFeatures(Map.of("transaction.version", update), new UpdateFeaturesOptions())
                    .all()
                    .get();
        }
    }

    /// After an error, a new producer takes over, which also ends the open transaction.
    private void write(String entry) throws Exception {
        var random = ThreadLocalRandom.current();
        boolean isCommitting = false;
        try {
            if (producer == null) {
                producer = newProducer();
                producer.initTransactions();
            }
            producer.beginTransaction();
            for (var topic : TOPICS) {
                producer.send(new ProducerRecord<>(topic, entry)).get();
                Thread.sleep(random.nextInt(500));
            }
            isCommitting = random.nextBoolean();
            if (isCommitting) {
                producer.commitTransaction();
                return;
            }
            producer.abortTransaction();
        } catch (ExecutionException | RuntimeException e) {
            producer.close(Duration.ZERO);
            producer = null;
            throw isCommitting ? e : new RefusedException(e);
        }
        throw new RefusedException("aborted");
    }

    private static Producer<String, String> newProducer() {
        var settings =
                Map.<String, Object>of(
                        "bootstrap.servers",
                        BROKER,
                        "transactional.id",
                        "writer",
                        "request.timeout.ms",
                        1_000,
                        "max.block.ms",
                        10_000);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static List<String> read(String topic) {
        var settings =
                Map.<String, Object>of(
                        "bootstrap.servers", BROKER,
                        "isolation.level", "read_committed",
                        "auto.offset.reset", "earliest");
        var partition = new TopicPartition(topic, 0);
        var entries = new ArrayList<String>();
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(500))
                        .forEach(record -> entries.add(record.value()));
            }
        }
        return entries;
    }
}
