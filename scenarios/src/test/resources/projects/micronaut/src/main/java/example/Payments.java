package example;

import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.micronaut.runtime.Micronaut;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;

import java.sql.SQLException;

import javax.sql.DataSource;

/** A service that assigns the ids, and has no route that lists them. */
@Controller("/payments")
@ExecuteOn(TaskExecutors.IO)
public class Payments {
    public record Payment(int amount) {}

    public record Receipt(long paymentId) {}

    private final DataSource database;

    Payments(DataSource database) {
        this.database = database;
    }

    public static void main(String[] arguments) {
        Micronaut.run(Payments.class, arguments);
    }

    @Post
    Receipt add(@Body Payment payment) throws SQLException {
        try (var connection = database.getConnection();
                var insert =
                        connection.prepareStatement(
                                "INSERT INTO payments (amount) VALUES (?) RETURNING id")) {
            insert.setInt(1, payment.amount());
            try (var row = insert.executeQuery()) {
                if (!row.next()) {
                    throw new SQLException("no id");
                }
                return new Receipt(row.getLong(1));
            }
        }
    }
}
