import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

import java.util.List;

/// Takes orders, and stores them in a file-backed database.
@EnableAutoConfiguration
@RestController
public class Shop {

    private final JdbcTemplate database;

    public Shop(JdbcTemplate database) {
        this.database = database;
        database.execute("create table if not exists orders(id varchar(40) primary key)");
    }

    /// A new order.
    @PostMapping("/orders/{id}")
    public void order(@PathVariable String id) {
        database.update("insert into orders values(?)", id);
    }

    /// All orders.
    @GetMapping("/orders")
    public List<String> orders() {
        return database.queryForList("select id from orders order by id", String.class);
    }

    public static void main(String... args) {
        SpringApplication.run(Shop.class, args);
    }
}
