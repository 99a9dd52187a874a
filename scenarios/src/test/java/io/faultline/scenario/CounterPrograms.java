package io.faultline.scenario;

import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/// A caller that sends the commands `ADD 1`, `ADD 2` and so on, by default ten a second, and a
/// callee that prints them. The argument is `callee`, or what the caller does after an error:
/// `retry`, `count` and retry, `skip` or `hang`.
public final class CounterPrograms {
    private static final int PORT = 7000;

    private static int next = 1;

    private CounterPrograms() {}

    public static void main(String... arguments) throws IOException, InterruptedException {
        if ("callee".equals(arguments[0])) {
            serve();
        }
        var host = InetAddress.getLocalHost().getHostName();
        Thread.sleep(Integer.getInteger(host + ".delay", 0)); // virtual time
        int errors = 0;
        while (true) {
            Thread.sleep(50); // virtual time
            try (var socket = new Socket("callee", PORT)) {
                socket.setSoTimeout(2000);
                call(socket);
            } catch (IOException _) {
                if ("count".equals(arguments[0])) {
                    errors++;
                    System.out.println("error " + errors);
                }
                next += "skip".equals(arguments[0]) ? 1 : 0;
                Thread.sleep("hang".equals(arguments[0]) ? 1_000_000 : 1); // virtual time
            }
        }
    }

    private static void call(Socket socket) throws IOException, InterruptedException {
        while (true) {
            socket.getOutputStream()
                    .write(("ADD " + next + "\r\n").getBytes(StandardCharsets.UTF_8));
            new DataInputStream(socket.getInputStream()).readByte();
            System.out.println("ok " + next++);
            Thread.sleep(Integer.getInteger("interval", 100)); // virtual time
        }
    }

    private static void serve() throws IOException {
        var server = new ServerSocket(PORT);
        while (true) {
            var socket = server.accept();
            new Thread(() -> serve(socket)).start();
        }
    }

    private static void serve(Socket socket) {
        try (socket) {
            var in =
                    new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            for (var line = in.readLine(); line != null; line = in.readLine()) {
                System.out.println(line);
                socket.getOutputStream().write('+');
            }
        } catch (IOException _) {
            // The caller connects again.
        }
    }
}
