package io.faultline.scenario;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/// An HTTP server on port 8080 with a defect that shows only after a restart. Its first argument
/// names the defect:
/// - `failing`: every request gets status 500.
/// - `refusing`: every request gets status 403.
/// - `half-failing`: every second request gets status 500.
/// - `half-refusing`: every second request gets status 429.
/// - `one-port`: it does not reopen its second port.
/// - `hanging`: no request gets a response.
/// - `crashing`: it exits 11 s after each start.
/// - `warning`: it repeats a warning.
/// - `slow-start`: it listens only after 20 s.
/// - `deaf`: it closes its port, and keeps running.
///
/// With `discarding`, it needs no restart: it takes 250 ms for a request, and sends no response
/// that is a second late.
///
/// A second argument changes the first start: with `always` it has the defect too, and with
/// `one-error` its third request gets status 500.
public final class RelapsingServer {
    private static final int PORT = 8080;
    private static final Map<String, Integer> ERRORS =
            Map.of("half-failing", 500, "half-refusing", 429);

    private final String defect;
    private int requests;
    private long busyUntil;

    private RelapsingServer(String defect) {
        this.defect = defect;
    }

    public static void main(String... arguments) throws IOException, InterruptedException {
        var marker = new File("started");
        var initial = arguments.length > 1 ? arguments[1] : "none";
        var defect =
                marker.exists() || initial.equals("always") || arguments[0].equals("discarding")
                        ? arguments[0]
                        : initial;
        try (var file = new FileOutputStream(marker);
                var directory = FileChannel.open(Path.of("."))) {
            file.getFD().sync();
            directory.force(true);
        }
        try (var _ =
                arguments[0].equals("one-port") && defect.equals("none")
                        ? new ServerSocket(PORT + 1)
                        : null) {
            new RelapsingServer(defect).run();
        }
    }

    private void run() throws IOException, InterruptedException {
        Thread.sleep(defect.equals("slow-start") ? 20_000 : 0); // virtual time
        System.out.println("INFO synchronising");
        try (var server = new ServerSocket(PORT, 4096)) {
            new Thread(() -> accept(server)).start();
            for (int second = 1; !defect.equals("deaf"); second++) {
                Thread.sleep(1000); // virtual time
                tick(second);
            }
        }
        Thread.sleep(Duration.ofDays(1)); // virtual time
    }

    private void tick(int second) {
        if (defect.equals("crashing") && second == 11) {
            Runtime.getRuntime().halt(1);
        }
        if (defect.equals("warning")) {
            System.out.println("WARN the buffer is full");
        }
    }

    private void accept(ServerSocket server) {
        try {
            while (true) {
                var socket = server.accept();
                new Thread(() -> serve(socket)).start();
            }
        } catch (IOException _) {
            // The port is closed.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            var in = socket.getInputStream();
            if (in.read(new byte[4096]) > 0 && !defect.equals("hanging") && worksInTime()) {
                int status = status(++requests);
                socket.getOutputStream()
                        .write(
                                "HTTP/1.1 %s X\r\nConnection: close\r\nContent-Length: 2\r\n\r\nok"
                                        .formatted(status)
                                        .getBytes(StandardCharsets.US_ASCII));
            }
            in.readAllBytes();
        } catch (IOException | InterruptedException _) {
            // The caller has gone.
        }
    }

    private int status(int request) {
        if (defect.equals("failing") || defect.equals("one-error") && request == 3) {
            return 500;
        }
        if (defect.equals("refusing")) {
            return 403;
        }
        return request % 2 == 0 ? ERRORS.getOrDefault(defect, 200) : 200;
    }

    private boolean worksInTime() throws InterruptedException {
        long now = System.currentTimeMillis();
        busyUntil = Math.max(busyUntil, now) + (defect.equals("discarding") ? 250 : 0);
        long wait = busyUntil - now;
        Thread.sleep(wait); // virtual time
        return wait < 990;
    }
}
