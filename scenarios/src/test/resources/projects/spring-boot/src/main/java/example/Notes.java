package example;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

import java.util.List;
import java.util.UUID;

/** A service with a login and a paged list. Its POST is not idempotent. */
@SpringBootApplication
@RestController
public class Notes {
    record Credentials(String username, String password) {}

    record Session(String token) {}

    record Note(String title) {}

    private final JdbcTemplate database;

    Notes(JdbcTemplate database) {
        this.database = database;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Notes.class, arguments);
    }

    @PostMapping("/register")
    void register(@RequestBody Credentials given) {
        database.update(
                "INSERT INTO users VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
                given.username(),
                given.password(),
                UUID.randomUUID().toString());
    }

    @PostMapping("/login")
    Session login(@RequestBody Credentials given) {
        return new Session(
                require(
                        "SELECT token FROM users WHERE name = ? AND password = ?",
                        given.username(),
                        given.password()));
    }

    @PostMapping("/notes")
    void add(@RequestHeader("Authorization") String token, @RequestBody Note note) {
        require("SELECT name FROM users WHERE 'Bearer ' || token = ?", token);
        database.update("INSERT INTO notes (title) VALUES (?)", note.title());
    }

    @GetMapping("/notes")
    List<Note> page(@RequestParam(defaultValue = "0") int page) {
        return database.query(
                "SELECT title FROM notes ORDER BY id LIMIT 20 OFFSET ?",
                (row, number) -> new Note(row.getString(1)),
                20 * page);
    }

    private String require(String query, Object... values) {
        return database.queryForList(query, String.class, values).stream()
                .findFirst()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.UNAUTHORIZED));
    }
}
