package io.faultline.substitute.postgres;

import io.faultline.jdk.GuestReport.SubstituteStarted;
import io.faultline.substitute.Substitute;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// The main class of the PostgreSQL substitute, a Java server that speaks PostgreSQL's wire
/// protocol on a simulated host and is backed by H2. It serves each connection on its own thread,
/// and creates or recovers a database on the first connection to it.
public final class PostgresServer {

    static final int MAX_CONNECTIONS = 100;

    private final Path dataDirectory;
    private final Map<String, SharedDatabase> databases = new HashMap<>();
    private final Map<Integer, SqlSession> sessions = new HashMap<>();

    private PostgresServer(Path dataDirectory) {
        this.dataDirectory = dataDirectory;
    }

    /// @param arguments the port, the data directory, and optionally the address to listen on
    public static void main(String[] arguments) throws IOException {
        var server = new PostgresServer(Path.of(arguments[1]).toAbsolutePath());
        var address = arguments.length > 2 ? InetAddress.getByName(arguments[2]) : null;
        try (var listener =
                new ServerSocket(Integer.parseInt(arguments[0]), 2 * MAX_CONNECTIONS, address)) {
            System.out.println(Substitute.POSTGRES.startupBanner());
            new SubstituteStarted(Substitute.POSTGRES.name()).send();
            System.out.println("accepting connections on port " + listener.getLocalPort());
            for (int id = 1; !listener.isClosed(); id++) {
                new Thread(new WireConnection(server, listener.accept(), id), "backend-" + id)
                        .start();
            }
        }
    }

    synchronized SqlSession openSession(int id, String name, String user, Runnable disconnect) {
        if (sessions.size() >= MAX_CONNECTIONS) {
            throw new SqlError("53300", "sorry, too many clients already");
        }
        var file = dataDirectory.resolve(URLEncoder.encode(name, StandardCharsets.UTF_8) + ".redo");
        var database =
                databases.computeIfAbsent(name, _ -> new SharedDatabase(name, new RedoLog(file)));
        var session = new SqlSession(database, user, id, disconnect);
        sessions.put(id, session);
        return session;
    }

    synchronized void removeSession(int id) {
        sessions.remove(id);
    }

    synchronized void cancelStatement(int id) {
        if (sessions.containsKey(id)) {
            sessions.get(id).cancelStatement();
        }
    }
}
