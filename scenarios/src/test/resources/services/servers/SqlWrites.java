import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

class SqlWrites extends Writes {
    private final ThreadLocal<Connection> connections = new ThreadLocal<>();
    private final String url;

    SqlWrites(String url) {
        this.url = url;
    }

    public static void main(String... arguments) throws InterruptedException {
        new SqlWrites(arguments[1]).run(arguments[0]);
    }

    private Connection connection() throws SQLException {
        if (connections.get() == null || connections.get().isClosed()) {
            connections.set(DriverManager.getConnection(url, "ann", "secret"));
        }
        return connections.get();
    }

    @Override
    void store(int id) throws SQLException {
        try (var insert = connection().prepareStatement("INSERT INTO ids VALUES (?)")) {
            insert.setInt(1, id);
            insert.execute();
        }
    }

    @Override
    Set<Integer> stored() throws SQLException {
        var ids = new HashSet<Integer>();
        try (var select = connection().createStatement();
                var rows = select.executeQuery("SELECT id FROM ids")) {
            while (rows.next()) {
                ids.add(rows.getInt(1));
            }
        }
        return ids;
    }
}
