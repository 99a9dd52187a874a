import org.sqlite.SQLiteDataSource;

import java.sql.Connection;
import java.sql.SQLException;

/// Two threads with a connection each move money between accounts, and log every transfer.
class Bank {
    public static void main(String[] args) throws SQLException {
        var source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:bank.db");
        source.setBusyTimeout(10_000);
        var first = source.getConnection();
        query(first, "pragma journal_mode = " + args[0]);
        var second = source.getConnection();
        execute(first, "pragma synchronous = " + args[1]);
        execute(second, "pragma synchronous = " + args[1]);
        execute(
                first,
                "begin; create table if not exists account(id integer primary key, balance);"
                        + " create table if not exists transfer(id integer primary key, note, at);"
                        + " insert or ignore into account values (0, 0), (1, 0); commit");
        System.out.printf(
                "recovered %s, integrity %s, total %s%n",
                query(first, "select count(*) from transfer"),
                query(first, "pragma integrity_check"),
                query(first, "select sum(balance) from account"));
        new Thread(() -> transfer(first)).start();
        new Thread(() -> transfer(second)).start();
    }

    static void transfer(Connection connection) {
        try {
            while (true) {
                execute(
                        connection,
                        "begin immediate;"
                                + " update account set balance = balance - 1 where id = 0;"
                                + " insert into transfer(note, at)"
                                + " values (hex(randomblob(900)), datetime('now', 'localtime'));"
                                + " update account set balance = balance + 1 where id = 1");
                var row =
                        query(
                                connection,
                                "select max(id) || ' ' || at || ' ' || substr(note, 1, 8) from"
                                        + " transfer");
                execute(connection, "commit");
                System.out.println("committed " + row);
                Thread.sleep(40);
            }
        } catch (SQLException | InterruptedException e) {
            System.out.println("failed: " + e.getMessage());
            System.exit(0);
        }
    }

    static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        }
    }

    static String query(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            return rows.next() ? rows.getString(1) : "nothing";
        }
    }
}
