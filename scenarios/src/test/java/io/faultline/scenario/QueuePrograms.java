package io.faultline.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/// A `broker` that delivers a job each second in the protocol of JetStream until it is
/// acknowledged, a `worker` that prints the jobs, and a `publisher` that repeats a job until the
/// broker has confirmed it. A `slow` worker takes a while before it acknowledges a job, a `hasty`
/// one after that, and a `silent` one acknowledges nothing. Nor does a `late` one, which looks up
/// its consumer only after a delivery. Right after it has acknowledged a job, an `eager` one
/// publishes it and a `filing` one writes it to a file. A second argument is the broker's
/// `ack_wait` in seconds, and a third the settings of the consumer.
public final class QueuePrograms {
    private static final int PORT = 4222;

    private static volatile int next = 1;

    private static volatile int subscriptions;

    private QueuePrograms() {}

    public static void main(String... arguments) throws IOException, InterruptedException {
        if ("broker".equals(arguments[0])) {
            var server = new ServerSocket(PORT);
            while (true) {
                var socket = server.accept();
                new Thread(() -> serve(socket, arguments)).start();
            }
        }
        while (true) {
            Thread.sleep(50); // virtual time
            try (var socket = new Socket("broker", PORT)) {
                send(socket, "CONNECT {}\r\nSUB _INBOX.a.* 1\r\nPING\r\n");
                var in = linesOf(socket);
                in.readLine();
                if ("publisher".equals(arguments[0])) {
                    publish(socket, in);
                } else {
                    work(arguments[0], socket, in);
                }
            } catch (IOException _) {
                // It connects again.
            }
        }
    }

    private static void work(String kind, Socket socket, BufferedReader in)
            throws IOException, InterruptedException {
        if ("slow".equals(kind)) {
            lookUpConsumer(socket, in);
        }
        send(socket, "SUB jobs 2\r\n");
        for (var line = in.readLine(); line != null; line = in.readLine()) {
            var job = "job " + in.readLine();
            var ack = "PUB " + line.split(" ")[3] + " 4\r\n+ACK\r\n";
            compute();
            if ("eager".equals(kind) || "filing".equals(kind)) {
                send(socket, ack);
                compute();
                store(kind, job, socket);
                continue;
            }
            if ("hasty".equals(kind)) {
                send(socket, ack);
                Thread.sleep(20); // virtual time
            }
            System.out.println(job);
            if ("slow".equals(kind)) {
                Thread.sleep(500); // virtual time
            }
            if ("late".equals(kind)) {
                lookUpConsumer(socket, in);
            }
            if ("slow".equals(kind) || "worker".equals(kind)) {
                send(socket, ack);
            }
        }
    }

    private static void lookUpConsumer(Socket socket, BufferedReader in) throws IOException {
        send(socket, "PUB $JS.API.CONSUMER.INFO.jobs.w _INBOX.a.2 0\r\n\r\n");
        in.readLine();
        in.readLine();
    }

    /// Real clients read the clock often, which takes a few microseconds within one step.
    private static void compute() {
        long end = System.nanoTime() + 3000;
        long now;
        do {
            now = System.nanoTime();
        } while (now < end);
    }

    private static void store(String kind, String job, Socket socket) throws IOException {
        if ("filing".equals(kind)) {
            Files.writeString(Path.of("done"), job);
            System.out.println("stored " + job);
        } else {
            send(socket, "PUB done " + job.length() + "\r\n" + job + "\r\n");
        }
    }

    private static void publish(Socket socket, BufferedReader in)
            throws IOException, InterruptedException {
        while (true) {
            send(socket, "PUB jobs _INBOX.a.1 1\r\n" + next + "\r\n");
            in.readLine();
            in.readLine();
            next++;
            Thread.sleep(1000); // virtual time
        }
    }

    private static void serve(Socket socket, String... arguments) {
        try (socket) {
            var in = linesOf(socket);
            for (var line = in.readLine(); line != null; line = in.readLine()) {
                if ("PING".equals(line)) {
                    send(socket, "PONG\r\n");
                } else if (line.startsWith("PUB jobs")) {
                    System.out.println("stored " + in.readLine());
                    send(socket, "MSG _INBOX.a.1 1 2\r\n{}\r\n");
                } else if (line.startsWith("PUB done")) {
                    System.out.println("stored " + in.readLine());
                } else if (line.startsWith("PUB $JS.API")) {
                    var info =
                            """
                            {"type":"io.nats.jetstream.api.v1.consumer_info_response",\
                            "stream_name":"jobs","name":"w","config":{%s}}\
                            """
                                    .formatted(arguments[2]);
                    send(socket, "MSG _INBOX.a.2 1 " + info.length() + "\r\n" + info + "\r\n");
                } else if (line.startsWith("SUB jobs") || "+ACK".equals(line)) {
                    next += "+ACK".equals(line) ? 1 : 0;
                    boolean isRepeat = line.startsWith("SUB") && subscriptions++ > 0;
                    Thread.sleep(
                            1000L
                                    * (isRepeat
                                            ? Integer.parseInt(arguments[1])
                                            : 1)); // virtual time
                    send(
                            socket,
                            "MSG jobs 2 $JS.ACK.jobs.w.1.%1$s.%1$s.0.0 1\r\n%1$s\r\n"
                                    .formatted(next));
                }
            }
        } catch (IOException | InterruptedException _) {
            // The client connects again.
        }
    }

    private static BufferedReader linesOf(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(UTF_8));
    }
}
