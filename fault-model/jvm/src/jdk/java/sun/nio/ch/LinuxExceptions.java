package sun.nio.ch;

import io.faultline.jdk.Errno;

import sun.net.ConnectionResetException;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.SocketException;

/// What the native code of the JDK throws if a system call of Linux fails.
final class LinuxExceptions {

    private LinuxExceptions() {}

    /// For everything but reading and writing.
    ///
    /// @param result of a call: a number of [Errno] with a minus before it, if it failed
    /// @return the same if it did not
    static int check(int result) throws IOException {
        if (result >= 0) {
            return result;
        }
        var text = Errno.text(-result);
        throw switch (-result) {
            case Errno.ECONNREFUSED, Errno.ETIMEDOUT, Errno.ENOTCONN -> new ConnectException(text);
            case Errno.EHOSTUNREACH -> new NoRouteToHostException(text);
            case Errno.EADDRINUSE, Errno.EADDRNOTAVAIL, Errno.EACCES -> new BindException(text);
            default -> new SocketException(text);
        };
    }

    /// For reading from a connection.
    ///
    /// @return how many bytes, or a number of [IOStatus]
    static int checkRead(int result, int wanted) throws IOException {
        return switch (result) {
            case 0 -> wanted == 0 ? 0 : IOStatus.EOF;
            case -Errno.ECONNRESET, -Errno.EPIPE ->
                    throw new ConnectionResetException("Connection reset");
            default -> checkTransfer(result);
        };
    }

    /// For writing, and for datagrams.
    ///
    /// @return how many bytes, or a number of [IOStatus]
    static int checkTransfer(int result) throws IOException {
        if (result >= 0) {
            return result;
        }
        if (result == -Errno.EAGAIN) {
            EmptyPolls.charge();
            return IOStatus.UNAVAILABLE;
        }
        throw new IOException(Errno.text(-result));
    }

    static int checkDatagram(int result) throws IOException {
        if (result == -Errno.ECONNREFUSED) {
            throw new PortUnreachableException();
        }
        return result == -Errno.EAGAIN ? checkTransfer(result) : check(result);
    }
}
