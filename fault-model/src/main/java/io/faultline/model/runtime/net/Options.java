package io.faultline.model.runtime.net;

import io.faultline.jdk.Errno;

import java.util.stream.Stream;

/// The options of a socket.
final class Options {

    /// The bounds between which the buffer of what is sent grows: that of a new connection over
    /// Ethernet, and the last number of `tcp_wmem`.
    static final long LEAST_SENT = 87_040;

    static final long MOST_SENT = 4_194_304;

    /// `rmem_max` and `wmem_max`.
    private static final int MOST_CHOSEN = 212_992;

    private static final int ANY = Integer.MAX_VALUE;

    private final int[] values;

    /// One that Linux has, by its numbers there.
    enum Option {
        SO_REUSEADDR(1, 2, 0, 1),
        SO_BROADCAST(1, 6, 0, 1),
        /// How much a program may write that has not arrived; 0 if it has chosen nothing.
        SO_SNDBUF(1, 7, 0, MOST_CHOSEN),
        /// How much may arrive that it has not read; 0 if it has chosen nothing.
        SO_RCVBUF(1, 8, 0, MOST_CHOSEN),
        SO_KEEPALIVE(1, 9, 0, 1),
        /// Whether urgent data is read with the other data, instead of being discarded.
        SO_OOBINLINE(1, 10, 0, 1),
        SO_LINGER(1, 13, -1, ANY),
        SO_REUSEPORT(1, 15, 0, 1),
        /// The receive queue of the network card; 0 if it has none.
        SO_INCOMING_NAPI_ID(1, 56, 0, 0),
        /// No router here prefers any packet to another.
        IP_TOS(0, 1, 0, ANY),
        /// Whether a datagram that exceeds the MTU is refused, instead of being fragmented.
        IP_MTU_DISCOVER(0, 10, 0, 1),
        /// The address of the interface for multicast; 0 for the default.
        IP_MULTICAST_IF(0, 32, 0, ANY),
        /// How far datagrams to groups of machines go: all are in one network.
        IP_MULTICAST_TTL(0, 33, 1, ANY),
        /// Whether the sender gets them, too.
        IP_MULTICAST_LOOP(0, 34, 1, 1),
        TCP_NODELAY(6, 1, 0, 1),
        /// For how many seconds nothing comes before the other end is asked whether it is there.
        TCP_KEEPIDLE(6, 4, 7200, ANY),
        /// How many seconds it has for each answer.
        TCP_KEEPINTVL(6, 5, 75, ANY),
        /// How often it is asked.
        TCP_KEEPCNT(6, 6, 9, ANY),
        /// Whether acknowledgements are sent without delay. A connection changes it by itself.
        TCP_QUICKACK(6, 12, 1, 1);

        final int level;
        final int number;
        private final int first;
        private final int most;

        /// @param first what it is in a new socket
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

    /// Those of a new socket.
    Options() {
        values = Stream.of(Option.values()).mapToInt(option -> option.first).toArray();
    }

    /// Those of a socket that a listener accepts.
    Options(Options listener) {
        values = listener.values.clone();
    }

    int get(Option option) {
        return values[option.ordinal()];
    }

    /// Whether it is switched on.
    boolean has(Option option) {
        return get(option) != 0;
    }

    /// What the program is told that an option is set to.
    ///
    /// @return [Errno#ENOPROTOOPT], negative, if it is not known
    int get(int level, int number) {
        return switch (Option.of(level, number)) {
            case null -> -Errno.ENOPROTOOPT;
            case Option it when it == Option.SO_SNDBUF && !has(it) -> (int) LEAST_SENT / 2;
            case Option it when it == Option.SO_RCVBUF && !has(it) -> Receiver.INITIAL;
            case Option option -> get(option);
        };
    }

    /// Sets an option.
    ///
    /// @return as [#get] if it is not known, else 0
    int set(int level, int number, int value) {
        var option = Option.of(level, number);
        if (option == null) {
            return -Errno.ENOPROTOOPT;
        }
        values[option.ordinal()] = Math.min(value, option.most);
        return 0;
    }
}
