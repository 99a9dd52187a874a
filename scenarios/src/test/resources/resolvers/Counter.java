import org.redisson.Redisson;
import org.redisson.client.RedisException;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

/// Increments a counter through Redisson, which watches the server's name with Netty's resolver.
class Counter {

    public static void main(String[] args) throws InterruptedException {
        Thread.sleep(1000);
        var config = new Config().setCodec(StringCodec.INSTANCE);
        config.useSingleServer()
                .setAddress("redis://store:6379")
                .setConnectionMinimumIdleSize(1)
                .setDnsMonitoringInterval(Long.parseLong(args[0]));
        var counter = Redisson.create(config).getAtomicLong("visits");
        while (true) {
            try {
                System.out.println("counted " + counter.incrementAndGet());
            } catch (RedisException e) {
                System.out.println("failed: " + e.getClass().getName());
            }
            Thread.sleep(1000);
        }
    }
}
