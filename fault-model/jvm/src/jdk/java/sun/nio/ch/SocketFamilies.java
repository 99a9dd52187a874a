package sun.nio.ch;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.Limitations;

import jdk.internal.vm.annotation.Hidden;

import java.io.IOException;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;

/// Records that a program has tried to open a Unix domain or IPv6 socket, which simulated hosts do
/// not support, so that a later failure can be attributed to that limitation.
public final class SocketFamilies {

    private SocketFamilies() {}

    @Hidden
    @InPlaceOf(value = SelectorProvider.class, in = "java.nio.channels.")
    public static SocketChannel openSocketChannel(SelectorProvider provider, ProtocolFamily family)
            throws IOException {
        try {
            return provider.openSocketChannel(family);
        } catch (UnsupportedOperationException e) {
            throw recordRefusal(family, e);
        }
    }

    @Hidden
    @InPlaceOf(value = SelectorProvider.class, in = "java.nio.channels.")
    public static ServerSocketChannel openServerSocketChannel(
            SelectorProvider provider, ProtocolFamily family) throws IOException {
        try {
            return provider.openServerSocketChannel(family);
        } catch (UnsupportedOperationException e) {
            throw recordRefusal(family, e);
        }
    }

    private static RuntimeException recordRefusal(ProtocolFamily family, RuntimeException thrown) {
        var what =
                family == StandardProtocolFamily.UNIX ? "a Unix domain socket" : "an IPv6 socket";
        return Limitations.recordRefusal(
                Limitations.Kind.CALL,
                "opens " + what + ", which is not simulated; use TCP over IPv4 instead",
                thrown);
    }
}
