package io.faultline.scenario;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/// An HTTP server on port 8080 that stores the bodies of `POST` requests, and lists them.
///
/// Its system properties: `threads`, how many requests it serves at once; `warmUp`, the
/// milliseconds before it listens at a restart; `follows`, a host whose loss makes it exit; and
/// `peer`, a host that it connects to once.
public final class SimpleServer {

    private static final int PORT = 8080;
    private static final Set<String> ITEMS = new ConcurrentSkipListSet<>();

    private SimpleServer() {}

    public static void main(String... arguments) throws IOException, InterruptedException {
        if (!new File("started").createNewFile()) {
            Thread.sleep(Long.getLong("warmUp", 0)); // virtual time
        }
        var server = new ServerSocket(PORT, 4096);
        for (int i = 0; i < Integer.getInteger("threads", 1); i++) {
            new Thread(() -> serve(server)).start();
        }
        Thread.sleep(500); // virtual time
        if (System.getProperty("peer") != null) {
            canConnect(System.getProperty("peer"));
        }
        while (System.getProperty("follows") != null) {
            if (!canConnect(System.getProperty("follows"))) {
                Runtime.getRuntime().halt(1);
            }
            Thread.sleep(500); // virtual time
        }
    }

    private static boolean canConnect(String host) {
        try (var _ = new Socket(host, PORT)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static void serve(ServerSocket server) {
        while (true) {
            try (var socket = server.accept()) {
                respond(socket);
            } catch (IOException e) {
                System.out.println(e.getMessage());
            }
        }
    }

    private static void respond(Socket socket) throws IOException {
        var in =
                new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        var body = new char[0];
        for (var line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
            if (line.startsWith("Content-Length: ")) {
                body = new char[Integer.parseInt(line.substring(line.indexOf(' ') + 1))];
            }
        }
        if (in.read(body) > 0) {
            ITEMS.add(new String(body));
        }
        var text = body.length > 0 ? "ok" : String.join("\n", ITEMS);
        socket.getOutputStream()
                .write(
                        ("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: "
                                        + text.length()
                                        + "\r\n\r\n"
                                        + text)
                                .getBytes(StandardCharsets.UTF_8));
    }
}
