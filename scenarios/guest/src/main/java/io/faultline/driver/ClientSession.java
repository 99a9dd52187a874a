package io.faultline.driver;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/// A sequence of calls, each printed as in `call 2.17: add orders a`. Successive requests go to
/// successive servers.
final class ClientSession {

    private static final Duration BACKOFF = Duration.ofMillis(100);
    private static final List<String> READS = List.of("read", "list", "copy", "balances");
    private static final AtomicInteger CALLS = new AtomicInteger();

    /// Turns a response into the result of a call.
    @FunctionalInterface
    interface Decoder {
        Decoder NO_RESULT = _ -> "";

        String decode(List<String> documents) throws RequestException;
    }

    private final String name;
    private int turn;
    private int writes;

    ClientSession(String name, int turn) {
        this.name = name;
        this.turn = turn;
    }

    /// The number of successful calls that may have changed the state.
    int writes() {
        return writes;
    }

    /// Makes a call with failover.
    ///
    /// @param what the invocation, such as `add orders a`
    String call(String what, ServiceOperation endpoint, Map<String, String> values, Decoder decoder)
            throws RequestException, InterruptedException {
        return call(what, endpoint, endpoint.servers(), values, decoder);
    }

    /// All attempts are one call, which is refused only if each attempt was.
    String call(
            String what,
            ServiceOperation endpoint,
            List<String> servers,
            Map<String, String> values,
            Decoder decoder)
            throws RequestException, InterruptedException {
        var id = name + "." + CALLS.incrementAndGet();
        System.out.println("call " + id + ": " + what);
        boolean isRefused = true;
        for (int left = endpoint.transport().retries(); true; left--) {
            try {
                var result =
                        decoder.decode(
                                endpoint.send(
                                        servers.get(Math.floorMod(turn++, servers.size())),
                                        values));
                System.out.println(("call " + id + " returned " + result).stripTrailing());
                writes += READS.contains(endpoint.request().text("operation")) ? 0 : 1;
                return result;
            } catch (RequestException e) {
                isRefused &= e.isRefused();
                if (left == 0 || !isRefused && !endpoint.isRepeatable()) {
                    System.out.println(
                            "call "
                                    + id
                                    + (isRefused ? " was refused: " : " has no answer: ")
                                    + e.getMessage());
                    throw e;
                }
                System.out.println("retrying %s (%s): %s".formatted(id, what, e.logText()));
                Thread.sleep(BACKOFF);
            }
        }
    }
}
