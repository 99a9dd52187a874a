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
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/// Accounts in PostgreSQL. `POST /transfers/FROM/TO/AMOUNT` moves money, and `GET /balances`
/// returns all balances.
///
/// The bug: under read committed, two transactions can read the same balance, and the later update
/// overwrites the earlier one. The fix, `LOCK_ROWS=true`, reads with `FOR UPDATE`.
class Bank {

    private static final Logger LOG = LoggerFactory.getLogger(Bank.class);
    private static final boolean LOCK_ROWS = Boolean.parseBoolean(System.getenv("LOCK_ROWS"));
    private static final HikariDataSource DB = new HikariDataSource();

    private static final String SCHEMA =
            """
            CREATE TABLE IF NOT EXISTS accounts (name TEXT PRIMARY KEY, balance BIGINT NOT NULL);
            INSERT INTO accounts VALUES ('ann', 1000), ('bob', 1000), ('eve', 1000)
                ON CONFLICT DO NOTHING
            """;

    public static void main(String... args) throws IOException, SQLException {
        DB.setJdbcUrl(System.getenv("DB_URL"));
        DB.setMaximumPoolSize(4);
        DB.setConnectionTimeout(2000);
        // Otherwise a replica that loses power in a transaction keeps its row locks for hours.
        DB.setConnectionInitSql("SET idle_in_transaction_session_timeout = '3s'");
        try (var db = DB.getConnection();
                var statement = db.createStatement()) {
            statement.execute(SCHEMA);
        }
        var server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/transfers/", http -> respond(http, () -> transfer(http)));
        server.createContext("/balances", http -> respond(http, Bank::balances));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    private static String transfer(HttpExchange http) throws SQLException {
        var path = http.getRequestURI().getPath().split("/");
        var from = path[2];
        var to = path[3];
        long amount = Long.parseLong(path[4]);
        try (var db = DB.getConnection()) {
            db.setAutoCommit(false);
            // Updating in the order of the names prevents deadlocks.
            if (from.compareTo(to) < 0) {
                add(db, from, -amount);
                add(db, to, amount);
            } else {
                add(db, to, amount);
                add(db, from, -amount);
            }
            db.commit();
        }
        LOG.info("transferred {} from {} to {}", amount, from, to);
        return "transferred";
    }

    private static void add(Connection db, String account, long amount) throws SQLException {
        var query = "SELECT balance FROM accounts WHERE name = ?";
        try (var select = db.prepareStatement(LOCK_ROWS ? query + " FOR UPDATE" : query);
                var update =
                        db.prepareStatement("UPDATE accounts SET balance = ? WHERE name = ?")) {
            select.setString(1, account);
            try (var row = select.executeQuery()) {
                if (!row.next()) {
                    throw new SQLException("unknown account " + account);
                }
                long balance = row.getLong(1);
                LOG.info("changing {} from {} to {}", account, balance, balance + amount);
                update.setLong(1, balance + amount);
            }
            update.setString(2, account);
            update.executeUpdate();
        }
    }

    private static String balances() throws SQLException {
        var balances = new ArrayList<Long>();
        try (var db = DB.getConnection();
                var select = db.prepareStatement("SELECT balance FROM accounts ORDER BY name");
                var rows = select.executeQuery()) {
            while (rows.next()) {
                balances.add(rows.getLong(1));
            }
        }
        return balances.toString();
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
