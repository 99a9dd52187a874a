import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/// Two orders of one customer: each inserts its row, then locks the customer. They deadlock.
class Deadlock {
    static Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://db/shop?user=shop");
    }

    static void order(int id) {
        try (var db = connect();
                var sql = db.createStatement()) {
            db.setAutoCommit(false);
            sql.execute("INSERT INTO orders VALUES (" + id + ", 1)");
            Thread.sleep(500);
            sql.execute("SELECT * FROM customers WHERE id = 1 FOR UPDATE");
            db.commit();
            System.out.println("ordered");
        } catch (SQLException | InterruptedException e) {
            System.out.println(e.getMessage().lines().findFirst().orElse(""));
        }
    }

    public static void main(String... args) throws Exception {
        try (var db = connect();
                var sql = db.createStatement()) {
            sql.execute("CREATE TABLE customers (id INT PRIMARY KEY)");
            sql.execute(
                    "CREATE TABLE orders (id INT PRIMARY KEY, customer INT REFERENCES customers)");
            sql.execute("INSERT INTO customers VALUES (1)");
        }
        new Thread(() -> order(1)).start();
        new Thread(() -> order(2)).start();
    }
}
