import redis.clients.jedis.Jedis;

import java.net.URI;
import java.util.Set;
import java.util.stream.Collectors;

class RedisWrites extends Writes {
    private static final URI SERVER = URI.create("redis://ann:secret@db:6379");

    public static void main(String... arguments) throws InterruptedException {
        new RedisWrites().run(arguments[0]);
    }

    @Override
    void store(int id) {
        try (var redis = new Jedis(SERVER)) {
            redis.sadd("ids", Integer.toString(id));
        }
    }

    @Override
    Set<Integer> stored() {
        try (var redis = new Jedis(SERVER)) {
            return redis.smembers("ids").stream().map(Integer::valueOf).collect(Collectors.toSet());
        }
    }
}
