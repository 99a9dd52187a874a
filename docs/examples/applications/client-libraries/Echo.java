import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

import java.time.Duration;

/// Sends numbered `ECHO` commands over one Jedis connection, which it keeps after errors.
class Echo {

    public static void main(String... args) throws InterruptedException {
        try (var connection = new Jedis("redis")) {
            for (long number = 1; ; number++) {
                Thread.sleep(Duration.ofMillis(400));
                echo(connection, Long.toString(number));
            }
        }
    }

    private static void echo(Jedis connection, String request) {
        try {
            var reply = connection.echo(request);
            System.out.println(
                    reply.equals(request)
                            ? "echo " + request + " matches"
                            : "echo " + request + " got the reply to " + reply);
        } catch (JedisException e) {
            System.out.println("echo " + request + " failed: " + e);
        }
    }
}
