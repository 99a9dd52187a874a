package io.faultline.client;

import java.time.Duration;
import java.util.Collection;
import java.util.List;

/// A test workload for lost writes: clients add uniquely named entries to a service, and later read
/// them back from every server. The expectation `no-acknowledged-write-lost` checks that all
/// acknowledged entries are present.
public final class Entries {

    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    private Entries() {}

    /// Writes an entry.
    public interface Write {

        /// @param entry letters, digits and dashes
        /// @throws Exception unless the service has acknowledged it
        void write(String entry) throws Exception;
    }

    /// Reads entries.
    public interface Read {

        /// @param server the name of the server to read from
        /// @return all entries on that server; a lagging replica must catch up first
        Collection<String> read(String server) throws Exception;
    }

    /// Writes uniquely named entries in a loop, for as long as the program runs.
    ///
    /// @param pause the time between two writes
    public static void write(Duration pause, Write write) throws InterruptedException {
        var name = Calls.newIncarnationName();
        for (int i = 1; true; i++) {
            var entry = name + "-" + i;
            Calls.make(
                    "add entries " + entry,
                    () -> {
                        write.write(entry);
                        return "";
                    });
            Pacing.sleep(pause);
        }
    }

    /// Reads the entries of all servers concurrently, retrying each until it responds. Then reads
    /// them again, because an entry that one server had must be found on all.
    public static void verify(List<String> servers, Read read) throws InterruptedException {
        for (int i = 0; i < 2; i++) {
            var looks = servers.stream().map(it -> new Thread(() -> look(it, read), it)).toList();
            looks.forEach(Thread::start);
            for (var look : looks) {
                look.join();
            }
        }
    }

    /// The former name of [#verify].
    public static void look(List<String> servers, Read read) throws InterruptedException {
        verify(servers, read);
    }

    private static void look(String server, Read read) {
        try {
            while (!Calls.make(
                    "list entries " + server, () -> String.join(" ", read.read(server)))) {
                Thread.sleep(RETRY_DELAY);
            }
        } catch (InterruptedException e) {
            // The interrupt asks this thread to end.
        }
    }
}
