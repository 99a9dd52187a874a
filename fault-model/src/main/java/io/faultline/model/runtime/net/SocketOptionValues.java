package io.faultline.model.runtime.net;

import io.faultline.jdk.Errno;

import java.util.stream.Stream;

/// The option values of one simulated socket (`getsockopt` and `setsockopt`), with Linux's option
/// numbers, defaults and limits.
final class SocketOptionValues {

    /// The bounds of the auto-tuned send buffer: its size for a new connection over Ethernet, and
    /// the maximum of `tcp_wmem`.
    static final long LEAST_SENT = 87_040;

    static final long MOST_SENT = 4_194_304;

    /// `rmem_max` and `wmem_max`.
    private static final int MOST_CHOSEN = 212_992;

    /// `MAX_TCP_KEEPIDLE`, which equals `MAX_TCP_KEEPINTVL`, and `MAX_TCP_KEEPCNT`.
    private static final int MOST_KEEPALIVE_SECONDS = 32_767;

    private static final int MOST_KEEPALIVE_PROBES = 127;

    private static final int ANY = Integer.MAX_VALUE;

    private final int[] values;

    /// A supported option, with its Linux level and number.
    enum Option {
        SO_REUSEADDR(1, 2, 0, 1),
        SO_BROADCAST(1, 6, 0, 1),
        /// The size of the send buffer; 0 if the program has not set it.
        SO_SNDBUF(1, 7, 0, MOST_CHOSEN),
        /// The size of the receive buffer; 0 if the program has not set it.
        SO_RCVBUF(1, 8, 0, MOST_CHOSEN),
        SO_KEEPALIVE(1, 9, 0, 1),
        /// Whether urgent data is read with the other data, instead of being discarded.
        SO_OOBINLINE(1, 10, 0, 1),
        SO_LINGER(1, 13, -1, ANY),
        SO_REUSEPORT(1, 15, 0, 1),
        /// The receive queue of the network card; 0 if it has none.
        SO_INCOMING_NAPI_ID(1, 56, 0, 0),
        /// Has no effect, since the simulated network has no priorities.
        IP_TOS(0, 1, 0, ANY),
        /// Whether a datagram that exceeds the MTU is refused, instead of being fragmented.
        IP_MTU_DISCOVER(0, 10, 0, 1),
        /// The address of the interface for multicast; 0 for the default.
        IP_MULTICAST_IF(0, 32, 0, ANY),
        /// Only 0 makes a difference, since all hosts are in one network.
        IP_MULTICAST_TTL(0, 33, 1, ANY),
        /// Whether the sender receives its own multicast datagrams.
        IP_MULTICAST_LOOP(0, 34, 1, 1),
        TCP_NODELAY(6, 1, 0, 1),
        /// The idle seconds before the first keepalive probe.
        TCP_KEEPIDLE(6, 4, 7200, MOST_KEEPALIVE_SECONDS),
        /// The seconds between keepalive probes.
        TCP_KEEPINTVL(6, 5, 75, MOST_KEEPALIVE_SECONDS),
        /// The number of keepalive probes.
        TCP_KEEPCNT(6, 6, 9, MOST_KEEPALIVE_PROBES),
        /// Whether acknowledgements are sent without delay. A connection changes it by itself.
        TCP_QUICKACK(6, 12, 1, 1);

        final int level;
        final int number;
        private final int first;
        private final int most;

        /// @param first the default value
        Option(int level, int number, int first, int most) {
            this.level = level;
            this.number = number;
            this.first = first;
            this.most = most;
        }

        boolean is(int level, int number) {
            return this.level == level && this.number == number;
        }

        /// @return null if it is not known
        private static Option of(int level, int number) {
            return Stream.of(values())
                    .filter(option -> option.is(level, number))
                    .findFirst()
                    .orElse(null);
        }
    }

    /// Creates the default options.
    SocketOptionValues() {
        values = Stream.of(Option.values()).mapToInt(option -> option.first).toArray();
    }

    /// Copies a listener's options for an accepted socket.
    SocketOptionValues(SocketOptionValues listener) {
        values = listener.values.clone();
    }

    int get(Option option) {
        return values[option.ordinal()];
    }

    /// Whether an option is non-zero.
    boolean has(Option option) {
        return get(option) != 0;
    }

    /// Returns the value that `getsockopt` reports.
    ///
    /// @return [Errno#ENOPROTOOPT], negated, for an unknown option
    int get(int level, int number) {
        return switch (Option.of(level, number)) {
            case null -> -Errno.ENOPROTOOPT;
            case Option it when it == Option.SO_SNDBUF && !has(it) -> (int) LEAST_SENT / 2;
            case Option it when it == Option.SO_RCVBUF && !has(it) -> TcpReceiver.INITIAL;
            case Option option -> get(option);
        };
    }

    /// Sets an option.
    ///
    /// @return 0, the same error as [#get] for an unknown option, or [Errno#EINVAL], negated
    int set(int level, int number, int value) {
        var option = Option.of(level, number);
        if (option == null) {
            return -Errno.ENOPROTOOPT;
        }
        boolean isKeepalive =
                option == Option.TCP_KEEPIDLE
                        || option == Option.TCP_KEEPINTVL
                        || option == Option.TCP_KEEPCNT;
        if (isKeepalive && (value < 1 || value > option.most)) {
            return -Errno.EINVAL;
        }
        values[option.ordinal()] = Math.min(value, option.most);
        return 0;
    }
}
