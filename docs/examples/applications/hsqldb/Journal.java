import io.faultline.client.Entries;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Inserts entries into an embedded HSQLDB that syncs its log at every commit.
class Journal {

    private static final String URL =
            "jdbc:hsqldb:file:journal;hsqldb.write_delay=false;hsqldb.lock_file=false";

    private static Connection connection;

    private static synchronized void add(String entry) throws SQLException {
        try (var insert = connection.prepareStatement("INSERT INTO entries VALUES (?, ?)")) {
            insert.setString(1, entry);
            insert.setString(2, entry.repeat(100));
            insert.execute();
        }
    }

    private static synchronized List<String> list() throws SQLException {
        var entries = new ArrayList<String>();
        try (var select = connection.createStatement();
                var rows = select.executeQuery("SELECT id FROM entries")) {
            while (rows.next()) {
                entries.add(rows.getString(1));
            }
        }
        return entries;
    }

    private static void verifyRegularly() {
        try {
            while (true) {
                Entries.verify(List.of("journal"), _ -> list());
                Thread.sleep(Duration.ofSeconds(5));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    public static void main(String... args) throws InterruptedException, SQLException {
        connection = DriverManager.getConnection(URL);
        try (var create = connection.createStatement()) {
            create.execute(
                    "CREATE TABLE IF NOT EXISTS entries (id VARCHAR(99) PRIMARY KEY, body"
                            + " VARCHAR(9900))");
        }
        Thread.ofPlatform().daemon().start(Journal::verifyRegularly);
        Entries.write(Duration.ofMillis(400), Journal::add);
    }
}
