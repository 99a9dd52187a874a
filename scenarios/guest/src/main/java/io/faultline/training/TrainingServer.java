package io.faultline.training;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import jdk.net.ExtendedSocketOptions;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Executors;

/// An HTTP server that appends the body of each `POST` to a file, and returns the file for a `GET`.
public final class TrainingServer {

    private static final int PORT = 8080;
    private static final Path ITEMS_FILE = Path.of("items");

    private TrainingServer() {}

    public static void main(String[] arguments) throws IOException {
        append("");
        System.out.println(ExtendedSocketOptions.TCP_KEEPIDLE); // This loads a library of the JDK.
        var server = HttpServer.create(new InetSocketAddress(PORT), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", TrainingServer::handle);
        server.start();
    }

    private static void append(String text) throws IOException {
        Files.writeString(
                ITEMS_FILE,
                text,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND,
                StandardOpenOption.SYNC);
    }

    private static void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var body = "{}";
            if (exchange.getRequestMethod().equals("POST")) {
                append(
                        new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                                + "\n");
            } else {
                // A stack trace shows whether the JDK's modules look the same in every worker.
                Thread.dumpStack();
                body = "[" + String.join(",", Files.readAllLines(ITEMS_FILE)) + "]";
            }
            var bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }
}
