import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Sends the requests of a file to PostgreSQL and Redis, and prints each with its answer.
class Replay {

    /// @param arguments the file, and the `host:port` of PostgreSQL and of Redis
    public static void main(String[] arguments) throws Exception {
        var databases = new HashMap<String, Connection>();
        var caches = new HashMap<String, Socket>();
        var inputs = new HashMap<String, InputStream>();
        for (var name : List.of("A", "B")) {
            databases.put(
                    name,
                    DriverManager.getConnection(
                            "jdbc:postgresql://" + arguments[1] + "/postgres?user=postgres"));
        }
        for (var name : List.of("R", "S", "T")) {
            var address = arguments[2].split(":");
            caches.put(name, new Socket(address[0], Integer.parseInt(address[1])));
            inputs.put(name, new BufferedInputStream(caches.get(name).getInputStream()));
        }
        var threads = Executors.newCachedThreadPool();
        Map<String, Future<String>> running = new HashMap<>();
        for (var line : Files.readAllLines(Path.of(arguments[0]))) {
            if (!line.startsWith("#")) {
                var session = line.substring(0, 1);
                var request = line.substring(line.indexOf(' ') + 1);
                boolean resumes = request.equals("...");
                if (!resumes) {
                    Callable<String> call =
                            databases.containsKey(session)
                                    ? () -> sql(databases.get(session), request)
                                    : () ->
                                            command(
                                                    caches.get(session),
                                                    inputs.get(session),
                                                    request);
                    running.put(session, threads.submit(call));
                }
                System.out.println(line + "\t" + await(running.get(session), resumes ? 5000 : 400));
            }
        }
        System.exit(0);
    }

    private static String await(Future<String> answer, long millis) throws Exception {
        try {
            return answer.get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            return "blocks";
        }
    }

    /// The answer to the last statement, or the first error.
    private static String sql(Connection connection, String statements) {
        var answer = "";
        try (var statement = connection.createStatement()) {
            for (var sql : statements.split("; ")) {
                answer =
                        statement.execute(sql)
                                ? rows(statement.getResultSet())
                                : "ok, " + statement.getUpdateCount() + " changed";
            }
            return answer;
        } catch (SQLException e) {
            return "error " + e.getSQLState();
        }
    }

    private static String rows(ResultSet result) throws SQLException {
        var rows = new StringJoiner(" ").setEmptyValue("no rows");
        while (result.next()) {
            var row = new StringJoiner(", ", "(", ")");
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                row.add(result.getString(i));
            }
            rows.add(row.toString());
        }
        return rows.toString();
    }

    private static String command(Socket socket, InputStream in, String request)
            throws IOException {
        var words = new ArrayList<String>();
        var parts = request.split("\"");
        for (int i = 0; i < parts.length; i++) {
            words.addAll(i % 2 == 1 ? List.of(parts[i]) : List.of(parts[i].strip().split(" ")));
        }
        var text = new StringBuilder("*" + words.size() + "\r\n");
        words.forEach(word ->
                text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n"));
        socket.getOutputStream().write(text.toString().getBytes(StandardCharsets.UTF_8));
        return reply(in);
    }

    private static String reply(InputStream in) throws IOException {
        var line = line(in);
        var rest = line.substring(1);
        return switch (line.charAt(0)) {
            case '-' -> "error " + rest.split(" ")[0];
            case '$' -> rest.equals("-1") ? "nil" : '"' + line(in) + '"';
            case '%' -> "RESP3 map";
            case '*' -> {
                var elements = new StringJoiner(", ", "[", "]");
                for (int i = 0; i < Integer.parseInt(rest); i++) {
                    elements.add(reply(in));
                }
                yield rest.equals("-1") ? "nil" : elements.toString();
            }
            default -> rest;
        };
    }

    private static String line(InputStream in) throws IOException {
        var line = new ByteArrayOutputStream();
        for (int c = in.read(); c >= 0 && c != '\n'; c = in.read()) {
            line.write(c);
        }
        return line.toString(StandardCharsets.UTF_8).strip();
    }
}
