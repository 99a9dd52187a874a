package io.faultline.linux;

/// An IPv4 address and port on the simulated network.
///
/// @param host the four bytes of the address
public record Address(int host, int port) {

    /// The wildcard address, 0.0.0.0.
    public static final int ANY = 0;

    /// The loopback address, 127.0.0.1.
    public static final int LOOPBACK = 0x7F000001;

    /// The broadcast address, 255.255.255.255.
    public static final int BROADCAST = -1;

    /// Formats an address in dotted-decimal notation, as in `10.0.0.1`.
    public static String format(int host) {
        return (host >>> 24)
                + "."
                + (host >>> 16 & 0xFF)
                + "."
                + (host >>> 8 & 0xFF)
                + "."
                + (host & 0xFF);
    }

    /// Whether an address is in 127.0.0.0/8.
    public static boolean isLoopback(int host) {
        return host >>> 24 == 127;
    }

    /// Whether an address is in 224.0.0.0/4.
    public static boolean isMulticast(int host) {
        return host >>> 28 == 0xE;
    }
}
