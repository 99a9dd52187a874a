import com.sun.net.httpserver.HttpServer;

import org.apache.http.client.methods.HttpGet;
import org.apache.http.impl.client.HttpClients;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;

/// A client that sends requests with a library and with the JDK, and a server that prints the trace
/// context.
class Traced {

    private static final URI SERVER = URI.create("http://server:8080/");

    /// @param args `client` or `server`
    public static void main(String... args) throws IOException, InterruptedException {
        if (args[0].equals("server")) {
            serve();
            return;
        }
        try (var http = HttpClients.createDefault()) {
            while (true) {
                Thread.sleep(1000);
                http.execute(new HttpGet(SERVER)).close();
                SERVER.toURL().openStream().close();
            }
        }
    }

    private static void serve() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext(
                "/",
                exchange -> {
                    System.out.println("trace " + exchange.getRequestHeaders().get("traceparent"));
                    exchange.sendResponseHeaders(204, -1);
                });
        server.start();
    }
}
