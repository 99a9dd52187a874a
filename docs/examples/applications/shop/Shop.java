import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;

/// Orders in PostgreSQL. `POST /orders` stores the reference in its body, and `GET /orders` returns
/// all references. A client may repeat a request, so a known reference is not stored again.
///
/// This has a bug, which docs/guide/application-tutorial.md finds and fixes.
class Shop {

    private static final Logger LOG = LoggerFactory.getLogger(Shop.class);
    private static final HikariDataSource DB = new HikariDataSource();

    public static void main(String... args) throws IOException, SQLException {
        DB.setJdbcUrl(System.getenv("DB_URL"));
        DB.setMaximumPoolSize(4);
        DB.setConnectionTimeout(2000);
        DB.getConnection().close(); // Starts the pool before the first request.
        var server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/orders", Shop::handle);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    private static String place(Connection db, String ref) throws SQLException {
        if (sql(db, "SELECT id FROM orders WHERE ref = ?", ref).isEmpty()) {
            LOG.info("order {} is new", ref);
            sql(db, "INSERT INTO orders (ref) VALUES (?)", ref);
        }
        LOG.info("order {} is confirmed", ref);
        return "confirmed";
    }

    private static String list(Connection db) throws SQLException {
        return String.join("\n", sql(db, "SELECT ref FROM orders ORDER BY id"));
    }

    private static void handle(HttpExchange http) throws IOException {
        try (http) {
            var request = new String(http.getRequestBody().readAllBytes(), UTF_8);
            int status = 200;
            String body;
            try (var db = DB.getConnection()) {
                body = http.getRequestMethod().equals("POST") ? place(db, request) : list(db);
            } catch (SQLException e) {
                LOG.warn("{} {} failed: {}", http.getRequestMethod(), request, e.toString());
                status = 500;
                body = e.toString();
            }
            http.sendResponseHeaders(status, 0);
            http.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    /// Runs a statement, and returns the first column of its result, if it has one.
    private static List<String> sql(Connection db, String text, String... parameters)
            throws SQLException {
        try (var statement = db.prepareStatement(text)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            statement.execute();
            var values = new ArrayList<String>();
            try (var rows = statement.getResultSet()) {
                while (rows != null && rows.next()) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        }
    }
}
