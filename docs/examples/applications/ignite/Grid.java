import io.faultline.client.Entries;

import org.apache.ignite.Ignition;
import org.apache.ignite.cache.CacheWriteSynchronizationMode;
import org.apache.ignite.cache.affinity.rendezvous.RendezvousAffinityFunction;
import org.apache.ignite.configuration.CacheConfiguration;
import org.apache.ignite.configuration.IgniteConfiguration;
import org.apache.ignite.spi.discovery.tcp.TcpDiscoverySpi;
import org.apache.ignite.spi.discovery.tcp.ipfinder.vm.TcpDiscoveryVmIpFinder;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// An Ignite node with a share of a cache that has one backup.
class Grid {

    /// @param args `serve`, `write` or `verify`
    public static void main(String... args) throws InterruptedException {
        var entries =
                new CacheConfiguration<String, Boolean>("entries")
                        .setBackups(1)
                        .setWriteSynchronizationMode(CacheWriteSynchronizationMode.FULL_SYNC)
                        .setAffinity(new RendezvousAffinityFunction().setPartitions(16));
        var seeds = new TcpDiscoveryVmIpFinder().setAddresses(List.of("writer:47500"));
        var settings =
                new IgniteConfiguration()
                        .setWorkDirectory("/var/ignite")
                        .setDiscoverySpi(new TcpDiscoverySpi().setIpFinder(seeds))
                        .setCacheConfiguration(entries);
        var cache = Ignition.start(settings).<String, Boolean>cache("entries");
        if (args[0].equals("write")) {
            Entries.write(Duration.ofMillis(200), entry -> cache.put(entry, true));
        } else if (args[0].equals("verify")) {
            Entries.verify(
                    List.of("cache"),
                    _ -> {
                        var keys = new ArrayList<String>();
                        cache.forEach(entry -> keys.add(entry.getKey()));
                        return keys;
                    });
        }
    }
}
