import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiterStrategy;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/// Adds the numbers from 0 to 9999, a hundred a second, and prints each sum.
class Sum {

    public static void main(String... args) throws Exception {
        var cluster = StreamExecutionEnvironment.createRemoteEnvironment("jobmanager", 8081);
        cluster.setParallelism(2);
        cluster.enableCheckpointing(2000);
        var numbers =
                new DataGeneratorSource<>(
                        number -> number, 10_000, RateLimiterStrategy.perSecond(100), Types.LONG);
        cluster.fromSource(numbers, WatermarkStrategy.noWatermarks(), "numbers")
                .keyBy(_ -> "all")
                .reduce(Long::sum)
                .print("sum");
        cluster.execute("sum");
    }
}
