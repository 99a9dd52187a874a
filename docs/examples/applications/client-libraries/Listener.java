import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamReadRequest;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Appends to a Redis stream every second, and reads it with a Spring listener container.
class Listener {

    private static final String STREAM = "readings";

    /// @param cancelOnError `true`, which is Spring's default, or `false`
    public static void main(String... cancelOnError) throws InterruptedException {
        Thread.sleep(Duration.ofSeconds(1));
        var timeouts = LettuceClientConfiguration.builder().commandTimeout(Duration.ofSeconds(4));
        var connections =
                new LettuceConnectionFactory(
                        new RedisStandaloneConfiguration("redis"), timeouts.build());
        connections.start();
        listen(connections, Boolean.parseBoolean(cancelOnError[0]));
        var template = new StringRedisTemplate(connections);
        while (true) {
            Thread.sleep(Duration.ofSeconds(1));
            try {
                template.opsForStream().add(STREAM, Map.of("celsius", "21"));
            } catch (DataAccessException e) {
                System.out.println("cannot append: " + e);
            }
        }
    }

    private static void listen(LettuceConnectionFactory connections, boolean cancelOnError) {
        var subscription =
                StreamReadRequest.builder(StreamOffset.fromStart(STREAM))
                        .cancelOnError(_ -> cancelOnError)
                        .errorHandler(Listener::backOff)
                        .build();
        var container = StreamMessageListenerContainer.create(connections);
        container.register(subscription, it -> System.out.println("received " + it.getId()));
        container.start();
    }

    private static void backOff(Throwable failure) {
        System.out.println("cannot read: " + failure);
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
    }
}
