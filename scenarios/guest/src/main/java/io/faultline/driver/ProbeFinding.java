package io.faultline.driver;

import java.net.HttpURLConnection;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What [ServiceProbe] has found in a running system. It prints each finding as one line of
/// URL-encoded words, from which `init` reads it back.
public sealed interface ProbeFinding {

    /// The words of its line, of which the first is its kind.
    List<Object> lineWords();

    /// A port that speaks HTTP.
    ///
    /// @param hostHeader the value of `Host` that the server requires; empty if it takes its own
    ///   name
    record Server(String host, int port, boolean usesTls, String hostHeader) {}

    /// What a path was requested for.
    enum Purpose {
        DOCUMENT,
        HEALTH,
        COLLECTION
    }

    /// A successful response to a GET.
    ///
    /// @param path the path that has answered, after any redirects
    /// @param body empty for [Purpose#HEALTH]
    /// @param isProtected whether it took the account that the probe was given
    record Page(Server server, Purpose purpose, String path, String body, boolean isProtected)
            implements ProbeFinding {
        @Override
        public List<Object> lineWords() {
            return List.of(
                    "page",
                    server.host,
                    server.port,
                    server.usesTls,
                    server.hostHeader,
                    purpose,
                    path,
                    body,
                    isProtected);
        }
    }

    /// A SQL table, or a MongoDB collection.
    ///
    /// @param reference its name in a query, quoted if necessary
    record Table(String host, String database, String name, String reference) {}

    /// A column of a table. A collection has only `_id`, because it has no schema.
    ///
    /// @param reference its name in a query, quoted if necessary
    /// @param type as in `information_schema`
    /// @param length the most characters; 0 if there is no limit
    record Column(
            Table table,
            String name,
            String reference,
            String type,
            long length,
            boolean isNullable,
            boolean hasDefault)
            implements ProbeFinding {
        @Override
        public List<Object> lineWords() {
            return List.of(
                    "column",
                    table.host,
                    table.database,
                    table.name,
                    table.reference,
                    name,
                    reference,
                    type,
                    length,
                    isNullable,
                    hasDefault);
        }
    }

    /// Why a server has not answered.
    record Failure(String host, String reason) implements ProbeFinding {
        @Override
        public List<Object> lineWords() {
            return List.of("failure", host, reason);
        }
    }

    /// A port that still fails when the system has had time to start.
    record ServerError(String host, int port, String path, int status) implements ProbeFinding {

        /// The status of a request without a response.
        public static final int TIMED_OUT = 0;

        /// Whether a proxy has not reached its upstream.
        public boolean isFromGateway() {
            return status == HttpURLConnection.HTTP_BAD_GATEWAY
                    || status == HttpURLConnection.HTTP_GATEWAY_TIMEOUT;
        }

        @Override
        public List<Object> lineWords() {
            return List.of("error", host, port, path, status);
        }
    }

    /// A column that has the marked value of a request.
    ///
    /// @param request its number, from 0
    /// @param column its name in a query
    record Stored(int request, Table table, String column) implements ProbeFinding {
        @Override
        public List<Object> lineWords() {
            return List.of(
                    "stored",
                    request,
                    table.host,
                    table.database,
                    table.name,
                    table.reference,
                    column);
        }
    }

    default String toLine() {
        return lineWords().stream()
                .map(it -> URLEncoder.encode(it.toString(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("|"));
    }

    /// Empty if the line is other output.
    static Optional<ProbeFinding> parse(String line) {
        var words =
                Stream.of(line.split("\\|", -1))
                        .skip(1)
                        .map(it -> URLDecoder.decode(it, StandardCharsets.UTF_8))
                        .iterator();
        return Optional.ofNullable(
                switch (line.split("\\|", 2)[0]) {
                    case "page" ->
                            new Page(
                                    new Server(
                                            words.next(),
                                            Integer.parseInt(words.next()),
                                            Boolean.parseBoolean(words.next()),
                                            words.next()),
                                    Purpose.valueOf(words.next()),
                                    words.next(),
                                    words.next(),
                                    Boolean.parseBoolean(words.next()));
                    case "column" ->
                            new Column(
                                    new Table(
                                            words.next(), words.next(), words.next(), words.next()),
                                    words.next(),
                                    words.next(),
                                    words.next(),
                                    Long.parseLong(words.next()),
                                    Boolean.parseBoolean(words.next()),
                                    Boolean.parseBoolean(words.next()));
                    case "failure" -> new Failure(words.next(), words.next());
                    case "error" ->
                            new ServerError(
                                    words.next(),
                                    Integer.parseInt(words.next()),
                                    words.next(),
                                    Integer.parseInt(words.next()));
                    case "stored" ->
                            new Stored(
                                    Integer.parseInt(words.next()),
                                    new Table(
                                            words.next(), words.next(), words.next(), words.next()),
                                    words.next());
                    default -> null;
                });
    }
}
