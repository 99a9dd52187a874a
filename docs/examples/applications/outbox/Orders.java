import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/// Orders in PostgreSQL, announced in the Kafka topic `orders`. `POST /orders` stores the id in its
/// body, and `GET /orders` returns all ids.
///
/// The bug: the row and the record are separate writes, so a failure between them leaves an order
/// that is never announced. The fix, `USE_OUTBOX=true`, stores the announcement in the order's
/// transaction, and a relay publishes it at least once.
class Orders {

    private static final Logger LOG = LoggerFactory.getLogger(Orders.class);
    private static final boolean USE_OUTBOX = Boolean.parseBoolean(System.getenv("USE_OUTBOX"));
    private static final HikariDataSource DB = new HikariDataSource();
    private static final Map<String, Object> BROKERS =
            Map.of("bootstrap.servers", System.getenv("KAFKA"));

    private static final String SCHEMA =
            """
            CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY);
            CREATE TABLE IF NOT EXISTS outbox (id TEXT PRIMARY KEY)
            """;

    private final Producer<String, String> kafka =
            new KafkaProducer<>(BROKERS, new StringSerializer(), new StringSerializer());

    public static void main(String... args)
            throws IOException, SQLException, InterruptedException, ExecutionException {
        DB.setJdbcUrl(System.getenv("DB_URL"));
        DB.setMaximumPoolSize(4);
        DB.setConnectionTimeout(2000);
        try (var db = DB.getConnection()) {
            sql(db, SCHEMA);
        }
        createTopic();
        var orders = new Orders();
        var server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/orders", http -> respond(http, () -> orders.route(http)));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
        if (USE_OUTBOX) {
            Executors.newScheduledThreadPool(1)
                    .scheduleWithFixedDelay(orders::relay, 1, 1, SECONDS);
        }
    }

    /// Without `fsync`, a single broker loses acknowledged records in a power failure.
    private static void createTopic() throws InterruptedException, ExecutionException {
        var topic = new NewTopic("orders", 1, (short) 1).configs(Map.of("flush.messages", "1"));
        try (var admin = Admin.create(BROKERS)) {
            admin.createTopics(List.of(topic)).all().get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
    }

    private String route(HttpExchange http)
            throws IOException, SQLException, InterruptedException, ExecutionException {
        if (http.getRequestMethod().equals("GET")) {
            try (var db = DB.getConnection()) {
                return String.join("\n", sql(db, "SELECT id FROM orders"));
            }
        }
        var id = new String(http.getRequestBody().readAllBytes(), UTF_8);
        try (var db = DB.getConnection()) {
            db.setAutoCommit(!USE_OUTBOX);
            sql(db, "INSERT INTO orders VALUES (?)", id);
            if (USE_OUTBOX) {
                sql(db, "INSERT INTO outbox VALUES (?)", id);
                db.commit();
            }
        }
        LOG.info("stored {}", id);
        if (!USE_OUTBOX) {
            publish(id);
        }
        return "stored";
    }

    /// Both replicas relay, and may publish an order twice. Consumers must ignore a repeated id.
    private void relay() {
        try (var db = DB.getConnection()) {
            for (var id : sql(db, "SELECT id FROM outbox")) {
                publish(id);
                sql(db, "DELETE FROM outbox WHERE id = ?", id);
            }
        } catch (Exception e) {
            LOG.warn("relay failed: {}", e.toString());
        }
    }

    private void publish(String id) throws InterruptedException, ExecutionException {
        kafka.send(new ProducerRecord<>("orders", id, id)).get();
        LOG.info("published {}", id);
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
