import io.vertx.core.Vertx;

import org.xbill.DNS.Address;

import java.net.Socket;
import java.util.concurrent.Callable;

/// Connects to the host `store` once a second, with the resolver of Vert.x (Netty) or of dnsjava.
class Lookups {

    public static void main(String[] args) throws Exception {
        Callable<String> connect = args[0].equals("vertx") ? vertx() : Lookups::dnsjava;
        while (true) {
            Thread.sleep(1000);
            try {
                System.out.println("connected to " + connect.call());
            } catch (Exception e) {
                System.out.println("failed: " + e);
            }
        }
    }

    private static Callable<String> vertx() {
        var client = Vertx.vertx().createNetClient();
        return () -> {
            var socket = client.connect(6379, "Store").await();
            socket.close();
            return socket.remoteAddress().hostAddress();
        };
    }

    private static String dnsjava() throws Exception {
        try (var socket = new Socket(Address.getByName("Store"), 6379)) {
            return socket.getInetAddress().getHostAddress();
        }
    }
}
