package io.faultline.jdk;

/// An IPv4 address and a port.
///
/// @param host the four bytes of the address
public record Address(int host, int port) {

    /// Every address of the machine.
    public static final int ANY = 0;

    /// The machine itself: 127.0.0.1.
    public static final int LOOPBACK = 0x7F000001;

    /// Every machine: 255.255.255.255.
    public static final int BROADCAST = -1;

    /// A host, as in `10.0.0.1`.
    public static String text(int host) {
        return (host >>> 24)
                + "."
                + (host >>> 16 & 0xFF)
                + "."
                + (host >>> 8 & 0xFF)
                + "."
                + (host & 0xFF);
    }

    /// Whether a host is the machine itself.
    public static boolean isLoopback(int host) {
        return host >>> 24 == 127;
    }

    /// Whether a host is a group of machines.
    public static boolean isMulticast(int host) {
        return host >>> 28 == 0xE;
    }
}
