package sun.nio.ch;

import io.faultline.linux.Errno;

import sun.net.ConnectionResetException;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.SocketException;

/// Converts the `errno` results of simulated socket calls into the exceptions and status codes that
/// the JDK's native code produces on Linux.
final class LinuxExceptions {

    private LinuxExceptions() {}

    /// Checks the result of any call other than a read or write.
    ///
    /// @param result a negated [Errno] if the call failed
    /// @return `result`, if the call succeeded
    static int translateResult(int result) throws IOException {
        if (result >= 0) {
            return result;
        }
        var text = Errno.message(-result);
        throw switch (-result) {
            case Errno.ECONNREFUSED, Errno.ETIMEDOUT, Errno.ENOTCONN -> new ConnectException(text);
            case Errno.EHOSTUNREACH -> new NoRouteToHostException(text);
            case Errno.EADDRINUSE, Errno.EADDRNOTAVAIL, Errno.EACCES -> new BindException(text);
            default -> new SocketException(text);
        };
    }

    /// Checks the result of reading from a connection.
    ///
    /// @return the number of bytes, or an [IOStatus] code
    static int translateReadResult(int result, int wanted) throws IOException {
        return switch (result) {
            case 0 -> wanted == 0 ? 0 : IOStatus.EOF;
            case -Errno.ECONNRESET, -Errno.EPIPE ->
                    throw new ConnectionResetException("Connection reset");
            default -> translateTransferResult(result);
        };
    }

    /// Checks the result of a write or of a datagram transfer.
    ///
    /// @return the number of bytes, or an [IOStatus] code
    static int translateTransferResult(int result) throws IOException {
        if (result >= 0) {
            return result;
        }
        if (result == -Errno.EAGAIN) {
            EmptyPolls.chargeCpuTime();
            return IOStatus.UNAVAILABLE;
        }
        throw new IOException(Errno.message(-result));
    }

    static int translateDatagramResult(int result) throws IOException {
        if (result == -Errno.ECONNREFUSED) {
            throw new PortUnreachableException();
        }
        return result == -Errno.EAGAIN ? translateTransferResult(result) : translateResult(result);
    }
}
