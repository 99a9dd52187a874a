package io.faultline.model.runtime.health;

import io.faultline.linux.Address;
import io.faultline.linux.Errno;
import io.faultline.linux.Sockets;
import io.faultline.linux.TcpCalls;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/// One `GET` of a health check, over the loopback interface of the program's host. It reads the
/// whole response, so that the server sees no reset.
final class HttpProbe {

    private static final int CHUNK_SIZE = 4096;

    /// The length of `HTTP/1.1 200`.
    private static final int STATUS_END = 12;

    private static final int STATUS_START = 9;

    private final TcpCalls socket;
    private final HealthCheck.Http request;
    private final Consumer<Optional<String>> result;
    private final StringBuilder status = new StringBuilder();
    private boolean isSent;
    private boolean isClosed;

    /// @param later has [#advance] called in a later event
    /// @param result receives why the probe has failed, if it has
    HttpProbe(
            Sockets network,
            HealthCheck.Http request,
            Runnable later,
            Consumer<Optional<String>> result) {
        this.request = request;
        this.result = result;
        socket = network.tcp();
        socket.addReadinessListener(later);
        socket.connect(Address.LOOPBACK, request.port());
    }

    /// Sends and reads whatever it can.
    void advance() {
        if (isClosed || !isSent && !send()) {
            return;
        }
        var bytes = new byte[CHUNK_SIZE];
        int count = socket.read(bytes, 0, CHUNK_SIZE);
        for (; count > 0; count = socket.read(bytes, 0, CHUNK_SIZE)) {
            readStatus(bytes, count);
        }
        if (count != -Errno.EAGAIN) {
            fail("got no response before the connection was closed");
        }
    }

    private boolean send() {
        int state = socket.connectResult();
        if (state == 0) {
            var bytes =
                    "GET %s HTTP/1.1\r\nHost: localhost:%s\r\nAccept: */*\r\nConnection: close\r\n\r\n"
                            .formatted(request.path(), request.port())
                            .getBytes(StandardCharsets.UTF_8);
            socket.write(bytes, 0, bytes.length);
            isSent = true;
        } else if (state != -Errno.EAGAIN) {
            fail("could not connect to port " + request.port());
        }
        return isSent;
    }

    private void readStatus(byte[] bytes, int count) {
        int missing = STATUS_END - status.length();
        status.append(new String(bytes, 0, Math.min(count, missing), StandardCharsets.ISO_8859_1));
        if (missing == 0 || status.length() < STATUS_END) {
            return;
        }
        var code = status.substring(STATUS_START);
        if (status.indexOf("HTTP/") != 0) {
            result.accept(failure("got a response that is not HTTP"));
        } else {
            result.accept(
                    code.startsWith("2") || code.startsWith("3")
                            ? Optional.empty()
                            : failure("got status " + code));
        }
    }

    private void fail(String why) {
        close();
        if (status.length() < STATUS_END) {
            result.accept(failure(why));
        }
    }

    private Optional<String> failure(String why) {
        return Optional.of("GET " + request.path() + " " + why);
    }

    void close() {
        isClosed = true;
        socket.close();
    }
}
