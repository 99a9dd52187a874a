import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;

/// Stores the body of each request as an order, and returns its number. With the argument
/// `idempotent`, a repeated request returns the number of the first.
public final class Orders {
    private static final String INSERT = "insert into orders (ref) values (?) returning number";
    private static final String SELECT = "select number from orders where ref = ?";

    private Orders() {}

    public static void main(String... arguments) throws IOException {
        var queries =
                arguments[0].equals("idempotent")
                        ? new String[] {SELECT, INSERT}
                        : new String[] {INSERT};
        var server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", exchange -> answer(exchange, queries));
        server.start();
    }

    private static void answer(HttpExchange exchange, String... queries) throws IOException {
        var ref = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        try {
            var number = store(ref, queries).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(201, number.length);
            exchange.getResponseBody().write(number);
        } catch (SQLException _) {
            exchange.sendResponseHeaders(503, -1);
        }
        exchange.close();
    }

    private static String store(String ref, String... queries) throws SQLException {
        try (var connection = DriverManager.getConnection("jdbc:postgresql://db/shop?user=shop")) {
            connection.setAutoCommit(false);
            for (var query : queries) {
                try (var statement = connection.prepareStatement(query)) {
                    statement.setString(1, ref);
                    try (var rows = statement.executeQuery()) {
                        if (rows.next()) {
                            connection.commit();
                            return rows.getString(1);
                        }
                    }
                }
            }
            throw new SQLException("no row");
        }
    }
}
