package io.faultline.substitute.redis;

import com.github.fppt.jedismock.RedisClient;
import com.github.fppt.jedismock.RedisServer;
import com.github.fppt.jedismock.server.ServiceOptions;

import io.faultline.jdk.GuestReport.SubstituteStarted;
import io.faultline.substitute.Substitute;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// The main class of the Redis substitute, a Java server based on jedis-mock that stands in for
/// Redis on a simulated host. It loads the last snapshot at startup, and saves one on `SIGTERM`.
public final class RedisSubstitute {

    private static final int LISTEN_BACKLOG = 511;

    private RedisSubstitute() {}

    /// @param arguments the port, the data directory, and optionally the address to listen on
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        var file = new SnapshotFile(Path.of(arguments[1], "dump.resp").toAbsolutePath());
        var filter = new CommandFilter(new SavePolicy(file));
        var server = new RedisServer().setOptions(ServiceOptions.withInterceptor(filter));
        createClientForSocket(server, replaySocket(file.read())).run();
        filter.markLoaded();
        Runtime.getRuntime().addShutdownHook(new Thread(filter::shutDown, "shutdown"));
        var address = arguments.length > 2 ? InetAddress.getByName(arguments[2]) : null;
        try (var listener = new Listener(Integer.parseInt(arguments[0]), address)) {
            Executors.newSingleThreadScheduledExecutor()
                    .scheduleWithFixedDelay(filter::runPeriodicTasks, 1, 1, TimeUnit.SECONDS);
            System.out.println(Substitute.REDIS.startupBanner());
            new SubstituteStarted(Substitute.REDIS.name()).send();
            System.out.println("accepting connections on port " + listener.getLocalPort());
            for (int id = 1; !listener.isClosed(); id++) {
                var socket = listener.accept();
                new Thread(createClientForSocket(server, socket), "client-" + id).start();
                new Thread(socket::receiveUntilClosed, "receiver-" + id).start();
            }
        }
    }

    private static final class Listener extends ServerSocket {

        Listener(int port, InetAddress address) throws IOException {
            super(port, LISTEN_BACKLOG, address);
        }

        @Override
        public ClientSocket accept() throws IOException {
            var socket = new ClientSocket();
            implAccept(socket);
            return socket;
        }
    }

    /// jedis-mock offers no public way to serve a socket that it has not accepted itself.
    private static RedisClient createClientForSocket(RedisServer server, Socket socket)
            throws ReflectiveOperationException {
        var constructor =
                RedisClient.class.getDeclaredConstructor(
                        RedisServer.class, Socket.class, Consumer.class);
        constructor.setAccessible(true);
        Consumer<RedisClient> onClose = _ -> {};
        return constructor.newInstance(server, socket, onClose);
    }

    /// A client that sends these commands and ignores the replies.
    private static Socket replaySocket(byte[] commands) {
        return new Socket() {
            @Override
            public InputStream getInputStream() {
                return new ByteArrayInputStream(commands);
            }

            @Override
            public OutputStream getOutputStream() {
                return OutputStream.nullOutputStream();
            }
        };
    }
}
