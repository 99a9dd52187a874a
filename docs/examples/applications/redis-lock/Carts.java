import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import redis.clients.jedis.RedisClient;
import redis.clients.jedis.params.SetParams;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;

/// Shopping carts in PostgreSQL, each guarded by a lock in Redis. `POST /carts/ID` adds the item in
/// its body, and `GET /carts/ID` returns the items.
///
/// The bug: a request that stalls until its lock has expired still saves the cart, and overwrites
/// the next holder's change. With the fix, `FENCING=true`, every holder takes a fencing token, and
/// the database accepts only the latest. The database also issues the tokens, because a counter in
/// Redis can go backwards in a crash.
class Carts {

    private static final Logger LOG = LoggerFactory.getLogger(Carts.class);
    private static final boolean FENCING = Boolean.parseBoolean(System.getenv("FENCING"));
    private static final HikariDataSource DB = new HikariDataSource();
    private static final RedisClient REDIS = RedisClient.create(System.getenv("REDIS_URL"));

    private static final String SCHEMA =
            """
            CREATE TABLE IF NOT EXISTS carts (
                id TEXT PRIMARY KEY, items TEXT NOT NULL DEFAULT '', token BIGINT NOT NULL DEFAULT 0)
            """;
    private static final String UNLOCK =
            "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end";

    public static void main(String... args) throws IOException, SQLException {
        DB.setJdbcUrl(System.getenv("DB_URL"));
        DB.setMaximumPoolSize(4);
        DB.setConnectionTimeout(2000);
        sql(SCHEMA);
        var server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/carts/", http -> respond(http, () -> route(http)));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    private static String route(HttpExchange http)
            throws IOException, SQLException, InterruptedException, TimeoutException {
        var cart = http.getRequestURI().getPath().split("/")[2];
        if (http.getRequestMethod().equals("GET")) {
            return items(cart);
        }
        var item = new String(http.getRequestBody().readAllBytes(), UTF_8);
        var owner = lock(cart);
        try {
            add(cart, item);
        } finally {
            REDIS.eval(UNLOCK, 1, "lock:" + cart, owner);
        }
        return "added";
    }

    private static String lock(String cart) throws InterruptedException, TimeoutException {
        var owner = UUID.randomUUID().toString();
        for (int attempt = 0; attempt < 20; attempt++) {
            if (REDIS.set("lock:" + cart, owner, new SetParams().nx().px(500)) != null) {
                return owner;
            }
            Thread.sleep(50);
        }
        throw new TimeoutException(cart + " is locked");
    }

    private static void add(String cart, String item) throws SQLException {
        LOG.info("locked {} to add {}", cart, item);
        sql("INSERT INTO carts (id) VALUES (?) ON CONFLICT DO NOTHING", cart);
        if (FENCING) {
            var token =
                    sql("UPDATE carts SET token = token + 1 WHERE id = ? RETURNING token", cart);
            var save = "UPDATE carts SET items = ? WHERE id = ? AND token = ? RETURNING id";
            if (sql(save, items(cart) + " " + item, cart, Long.valueOf(token)).isEmpty()) {
                throw new SQLException("token " + token + " of " + cart + " is stale");
            }
        } else {
            sql("UPDATE carts SET items = ? WHERE id = ?", items(cart) + " " + item, cart);
        }
        LOG.info("saved {} with {}", cart, item);
    }

    private static String items(String cart) throws SQLException {
        return sql("SELECT items FROM carts WHERE id = ?", cart);
    }

    /// Runs a statement, and returns the first value of its result, or an empty string.
    private static String sql(String text, Object... parameters) throws SQLException {
        try (var db = DB.getConnection();
                var statement = db.prepareStatement(text)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            statement.execute();
            try (var rows = statement.getResultSet()) {
                return rows != null && rows.next() ? rows.getString(1) : "";
            }
        }
    }

    private static void respond(HttpExchange http, Callable<String> handler) throws IOException {
        try (http) {
            int status = 200;
            String body;
            try {
                body = handler.call();
            } catch (Exception e) {
                LOG.warn("{} failed: {}", http.getRequestURI(), e.toString());
                status = 500;
                body = e.toString();
            }
            http.sendResponseHeaders(status, 0);
            http.getResponseBody().write(body.getBytes(UTF_8));
        }
    }
}
