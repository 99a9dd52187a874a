import com.zaxxer.hikari.HikariDataSource;

import io.lettuce.core.RedisClient;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Version;

import org.flywaydb.core.Flyway;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.hibernate.exception.ConstraintViolationException;
import org.postgresql.util.PGobject;

import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Date;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;

import javax.sql.DataSource;

/// Uses the current releases of the usual clients, and prints what each of them got.
class Drivers {

    @Entity(name = "customer")
    static class Customer {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        String name;
        Instant joined;
        @Version int version;
    }

    @Entity(name = "purchase")
    static class Purchase {
        @Id @GeneratedValue Long id;
        @ManyToOne Customer customer;
        BigDecimal price;
    }

    /// @param arguments the `host:port` of PostgreSQL and of Redis, and the directory of migrations
    public static void main(String[] arguments) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:postgresql://" + arguments[0] + "/shop");
        pool.setUsername("shop");
        pool.setPassword("secret");
        pool.setMaximumPoolSize(4);
        var flyway =
                Flyway.configure().dataSource(pool).locations("filesystem:" + arguments[2]).load();
        print(
                "flyway",
                () ->
                        flyway.migrate().migrationsExecuted
                                + " then "
                                + flyway.migrate().migrationsExecuted);
        print("pgjdbc", () -> roundTrips(pool));
        print("batch", () -> batch(pool));
        print("hibernate validate", () -> entities(pool, "validate"));
        print("hibernate update", () -> entities(pool, "update"));
        print("hibernate create", () -> entities(pool, "create"));
        print(
                "lettuce",
                () -> {
                    var redis = RedisClient.create("redis://" + arguments[1]).connect().sync();
                    return List.of(
                            redis.set("lock", "a", SetArgs.Builder.nx().px(60_000)),
                            redis.<Long>eval(
                                    "return redis.call('incr', KEYS[1])",
                                    ScriptOutputType.INTEGER,
                                    "token"));
                });
        print(
                "jedis",
                () -> {
                    try (var jedis =
                            redis.clients.jedis.RedisClient.create("redis://" + arguments[1])) {
                        return List.of(jedis.get("lock"), jedis.incr("token"));
                    }
                });
        System.exit(0);
    }

    private static void print(String name, Callable<Object> use) {
        try {
            System.out.println("result of " + name + ": " + use.call());
        } catch (Exception e) {
            System.out.println(
                    "result of "
                            + name
                            + ": "
                            + e
                            + " at "
                            + e.getStackTrace()[0]
                            + "; "
                            + e.getCause());
        }
    }

    /// From its sixth execution on, pgjdbc reads the results of a statement in binary.
    private static Object roundTrips(DataSource pool) throws SQLException {
        var json = new PGobject();
        json.setType("jsonb");
        json.setValue("{\"a\": 1}");
        var values =
                List.of(
                        UUID.fromString("00000000-0000-4000-8000-000000000001"),
                        "it's é",
                        7,
                        -8L,
                        1.5,
                        true,
                        new BigDecimal("-12345.0600"),
                        Timestamp.valueOf("2026-03-04 05:06:07.123456"),
                        Timestamp.valueOf("1999-03-04 05:06:07"),
                        Date.valueOf("2026-03-04"),
                        new byte[] {1, -1},
                        new Long[] {1L, 2L},
                        json);
        int equal = 0;
        try (var connection = pool.getConnection();
                var insert =
                        connection.prepareStatement(
                                "INSERT INTO sample VALUES (?,?,?,?,?,?,?,?,?,?,?,?,?)"
                                        + " RETURNING *")) {
            for (int round = 0; round < 7; round++) {
                for (int i = 0; i < values.size(); i++) {
                    insert.setObject(i + 1, values.get(i));
                }
                try (var row = insert.executeQuery()) {
                    if (!row.next()) {
                        return "no row";
                    }
                    for (int i = 0; i < values.size(); i++) {
                        var read =
                                row.getObject(i + 1) instanceof Array array
                                        ? array.getArray()
                                        : row.getObject(i + 1);
                        if (!Arrays.deepEquals(new Object[] {read}, new Object[] {values.get(i)})) {
                            return values.get(i) + " became " + read + " in round " + round;
                        }
                        equal++;
                    }
                }
            }
        }
        return equal + " values";
    }

    private static Object batch(DataSource pool) throws SQLException {
        try (var connection = pool.getConnection();
                var insert =
                        connection.prepareStatement(
                                "INSERT INTO customer (name, joined) VALUES (?, ?) ON CONFLICT"
                                        + " (name) DO NOTHING",
                                Statement.RETURN_GENERATED_KEYS);
                var select =
                        connection.prepareStatement(
                                "SELECT name FROM customer WHERE name = ANY(?) AND joined > now() -"
                                        + " ?::interval ORDER BY id LIMIT ?")) {
            connection.setAutoCommit(false);
            for (var name : List.of("a", "b", "a")) {
                insert.setString(1, name);
                insert.setTimestamp(2, Timestamp.from(Instant.now()));
                insert.addBatch();
            }
            var found = new StringBuilder(Arrays.toString(insert.executeBatch()));
            select.setArray(1, connection.createArrayOf("text", new String[] {"a", "b"}));
            select.setString(2, "1 hour");
            select.setInt(3, 5);
            select.setFetchSize(1);
            try (var rows = select.executeQuery()) {
                while (rows.next()) {
                    found.append(' ').append(rows.getString(1));
                }
            }
            connection.commit();
            return found;
        }
    }

    private static Object entities(DataSource pool, String schemaAction) {
        var settings = new Configuration().addAnnotatedClasses(Customer.class, Purchase.class);
        settings.getProperties().put("hibernate.connection.datasource", pool);
        settings.setProperty("hibernate.hbm2ddl.auto", schemaAction);
        try (var factory = settings.buildSessionFactory()) {
            var purchase = new Purchase();
            purchase.price = new BigDecimal("9.90");
            purchase.customer = new Customer();
            purchase.customer.name = schemaAction;
            purchase.customer.joined = Instant.EPOCH;
            factory.inTransaction(session -> {
                session.persist(purchase.customer);
                session.persist(purchase);
            });
            factory.inTransaction(session ->
                    session.find(
                                            Customer.class,
                                            purchase.customer.id,
                                            LockModeType.PESSIMISTIC_WRITE)
                                    .joined =
                            Instant.ofEpochSecond(1));
            var stored =
                    factory.fromTransaction(session ->
                            session.createSelectionQuery(
                                            "from purchase p join fetch p.customer c where c.name ="
                                                    + " :name",
                                            Purchase.class)
                                    .setParameter("name", schemaAction)
                                    .setMaxResults(1)
                                    .getSingleResult());
            return List.of(
                    stored.price,
                    stored.customer.joined,
                    stored.customer.version,
                    removal(factory, stored.customer));
        }
    }

    private static Object removal(SessionFactory factory, Customer customer) {
        try {
            factory.inTransaction(session -> session.remove(customer));
            return "removed";
        } catch (ConstraintViolationException e) {
            return e.getKind();
        }
    }
}
