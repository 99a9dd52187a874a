import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;

/// For a minute, four clients each add a row and increment a counter in one transaction, and
/// sometimes change the schema. Then it checks what the database has.
class Ledger {

    private static final Set<Long> ACKNOWLEDGED = new ConcurrentSkipListSet<>();

    /// @param arguments `atomic`, `locking` or `racy`: how the counter is incremented
    public static void main(String[] arguments) throws Exception {
        long end = System.nanoTime() + 60_000_000_000L;
        try (var connection = connect();
                var sql = connection.createStatement()) {
            sql.execute(
                    "CREATE TABLE entries (id BIGSERIAL PRIMARY KEY, at TIMESTAMPTZ DEFAULT"
                            + " now())");
            sql.execute(
                    "CREATE TABLE counter (name TEXT PRIMARY KEY, n BIGINT); INSERT INTO counter"
                            + " VALUES ('n', 0)");
        }
        var clients = new ArrayList<Thread>();
        for (int i = 0; i < 4; i++) {
            clients.add(new Thread(() -> work(arguments[0], end)));
            clients.getLast().start();
        }
        for (var client : clients) {
            client.join();
        }
        try (var connection = connect();
                var sql = connection.createStatement()) {
            var stored = numbers(sql, "SELECT id FROM entries");
            var lost = new TreeSet<>(ACKNOWLEDGED);
            stored.forEach(lost::remove);
            System.out.println("acknowledged " + ACKNOWLEDGED.size());
            System.out.println("lost rows " + lost.size());
            System.out.println(
                    "lost updates "
                            + (stored.size() - numbers(sql, "SELECT n FROM counter").getFirst()));
            System.out.println(
                    "partial migrations "
                            + numbers(
                                            sql,
                                            "SELECT count(*) % 2 FROM pg_tables WHERE tablename"
                                                    + " LIKE 'm%'")
                                    .getFirst());
        }
    }

    private static void work(String mode, long end) {
        while (System.nanoTime() < end) {
            try (var connection = connect();
                    var sql = connection.createStatement()) {
                connection.setAutoCommit(false);
                while (System.nanoTime() < end) {
                    long id = transact(sql, mode);
                    connection.commit();
                    if (!ACKNOWLEDGED.add(id)) {
                        System.out.println("reused id " + id);
                    }
                    pause(200);
                }
            } catch (SQLException _) {
                pause(300);
            }
        }
    }

    private static long transact(Statement sql, String mode) throws SQLException {
        var next =
                mode.equals("atomic")
                        ? "n + 1"
                        : Long.toString(
                                numbers(
                                                        sql,
                                                        "SELECT n FROM counter"
                                                                + (mode.equals("locking")
                                                                        ? " FOR UPDATE"
                                                                        : ""))
                                                .getFirst()
                                        + 1);
        sql.execute("UPDATE counter SET n = " + next);
        long id = numbers(sql, "INSERT INTO entries DEFAULT VALUES RETURNING id").getFirst();
        if (id % 100 == 0) {
            sql.execute("CREATE TABLE m" + id + " (id INT)");
            sql.execute(
                    "ALTER TABLE entries ADD COLUMN c" + id + " UUID DEFAULT gen_random_uuid()");
            pause(500);
            sql.execute("CREATE TABLE m" + id + "_twin (id INT)");
        }
        return id;
    }

    private static Connection connect() throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://db/ledger?user=any&socketTimeout=2&connectTimeout=1");
    }

    private static List<Long> numbers(Statement sql, String query) throws SQLException {
        var numbers = new ArrayList<Long>();
        try (var rows = sql.executeQuery(query)) {
            while (rows.next()) {
                numbers.add(rows.getLong(1));
            }
        }
        return numbers;
    }

    private static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
