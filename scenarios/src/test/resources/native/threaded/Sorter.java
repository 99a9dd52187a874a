import org.sqlite.JDBC;

import java.util.Properties;

/// Has SQLite sort on a thread of its own.
class Sorter {
    public static void main(String[] args) throws Exception {
        var statement =
                new JDBC().connect("jdbc:sqlite:sorted.db", new Properties()).createStatement();
        statement.executeUpdate("pragma threads = 2; pragma cache_size = 10");
        statement
                .executeQuery(
                        "with n(i) as (select 1 union all select i + 1 from n limit 5000)"
                                + " select randomblob(1000) b from n order by b")
                .next();
    }
}
