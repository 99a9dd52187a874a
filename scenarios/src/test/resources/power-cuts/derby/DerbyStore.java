import java.sql.DriverManager;
import java.sql.SQLException;

/// Verifies a Derby table and its index, then commits one row after another.
class DerbyStore {

    private static final String TABLE_EXISTS = "X0Y32";

    public static void main(String[] args) throws Exception {
        if (!Boolean.getBoolean("sync")) {
            System.setProperty("derby.system.durability", "test");
        }
        // The smallest value, so that the power also fails during log switches.
        System.setProperty("derby.storage.logSwitchInterval", "100000");
        var connection = DriverManager.getConnection("jdbc:derby:db;create=true");
        var statement = connection.createStatement();
        try {
            statement.execute("create table t(i int primary key, text varchar(1000))");
        } catch (SQLException e) {
            if (!TABLE_EXISTS.equals(e.getSQLState())) {
                throw e;
            }
        }
        int count;
        try (var rows =
                statement.executeQuery(
                        "select count(*), syscs_util.syscs_check_table('APP', 'T') from t")) {
            count = rows.next() ? rows.getInt(1) : -1;
        }
        System.out.println("found " + count);
        connection.setAutoCommit(false);
        var insert = connection.prepareStatement("insert into t values(?, ?)");
        for (int i = 0; i < 100; i++) {
            insert.setInt(1, ++count);
            insert.setString(2, "x".repeat(700));
            System.out.println("committing " + count);
            insert.execute();
            connection.commit();
            System.out.println("committed " + count);
            if (!Boolean.getBoolean("sync")) {
                Thread.sleep(10);
            }
        }
    }
}
