import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;

import java.time.Duration;
import java.util.Map;
import java.util.Properties;

/// Sums the numbers 1 to 100, exactly once, in Kafka Streams' default key-value and window stores.
public class Totals {

    public static void main(String[] arguments) throws Exception {
        var settings = new Properties();
        settings.put("bootstrap.servers", "kafka:9092");
        if (arguments[0].equals("produce")) {
            produce(settings);
            return;
        }
        var builder = new StreamsBuilder();
        var numbers =
                builder.stream("numbers", Consumed.with(Serdes.String(), Serdes.String()))
                        .mapValues(text -> Long.valueOf(text))
                        .groupByKey();
        numbers.reduce(Long::sum, Materialized.with(Serdes.String(), Serdes.Long()))
                .toStream()
                .foreach((key, sum) -> System.out.println("sum " + sum));
        numbers.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1)))
                .count()
                .toStream()
                .foreach((window, count) -> System.out.println("count " + count));
        settings.putAll(
                Map.of(
                        "application.id", "totals",
                        "processing.guarantee", "exactly_once_v2",
                        "metrics.recording.level", "DEBUG",
                        "session.timeout.ms", 2000,
                        "heartbeat.interval.ms", 500));
        var streams = new KafkaStreams(builder.build(), settings);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }

    private static void produce(Properties settings) throws Exception {
        try (var producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int number = 1; number <= 100; number++) {
                producer.send(new ProducerRecord<>("numbers", "all", Integer.toString(number)));
                Thread.sleep(250);
            }
        }
    }
}
