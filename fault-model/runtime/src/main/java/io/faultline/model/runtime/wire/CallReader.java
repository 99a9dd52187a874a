package io.faultline.model.runtime.wire;

import io.faultline.model.history.BrokerMessage;
import io.faultline.model.history.Insertion;
import io.faultline.model.observation.CallObserved.Access;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Names the calls that one host sends over one connection, without their values.
public final class CallReader {
    private static final int MAX_NAME_LENGTH = 240;

    /// Later calls of an unknown protocol share a name.
    private static final int MAX_POSITION = 4;

    /// The safe ones in IANA's registry of methods.
    private static final Set<String> HTTP_READS =
            Set.of("GET", "HEAD", "OPTIONS", "TRACE", "PROPFIND", "QUERY", "REPORT", "SEARCH");

    private final int port;
    private final HttpRoutes routes;
    private final List<ServedRequest> requests = new ArrayList<>();
    private final RequestReader reader = new ProtocolDetector(requests::add, true);
    private final TransactionState transaction = new TransactionState();
    private boolean isSql;
    private int position;

    /// A kind of call.
    ///
    /// @param httpMethod empty for any other protocol than HTTP/1
    /// @param message present if it goes to or comes from a message broker
    /// @param writes the SQL statements or whole commands of Redis that it executes or commits
    /// @param functions those of SQL that its name omits
    /// @param mayWriteAnyKey whether it may write keys of Redis that `writes` does not name
    public record Call(
            String name,
            Access access,
            Optional<String> httpMethod,
            Optional<BrokerMessage> message,
            List<String> writes,
            Optional<Insertion> insertion,
            List<String> functions,
            boolean mayWriteAnyKey) {
        public Call(
                String name,
                Access access,
                Optional<String> httpMethod,
                Optional<BrokerMessage> message,
                List<String> writes) {
            this(name, access, httpMethod, message, writes, Optional.empty(), List.of(), false);
        }

        public Call(
                String name,
                Access access,
                Optional<String> httpMethod,
                Optional<BrokerMessage> message) {
            this(name, access, httpMethod, message, List.of());
        }

        public Call(String name, Access access, Optional<String> httpMethod) {
            this(name, access, httpMethod, Optional.empty());
        }

        Call(String name, Access access) {
            this(name, access, Optional.empty());
        }

        /// Whether it is an HTTP write or a publication on Redis, which its callee may not store.
        public boolean isMessage() {
            return access == Access.WRITE && (httpMethod.isPresent() || "PUBLISH".equals(name));
        }
    }

    /// @param port the server's
    public CallReader(int port, HttpRoutes routes) {
        this.port = port;
        this.routes = routes;
    }

    /// Returns the calls that a write of the caller identifies.
    public List<Call> readRequests(byte[] bytes) {
        requests.clear();
        reader.read(ByteBuffer.wrap(bytes), true);
        return requests.stream()
                .map(this::name)
                .map(it ->
                        new Call(
                                shorten(it.name),
                                it.access,
                                it.httpMethod,
                                it.message,
                                it.writes,
                                it.insertion,
                                it.functions,
                                it.mayWriteAnyKey))
                .toList();
    }

    public int port() {
        return port;
    }

    /// Whether the connection has carried a SQL statement.
    public boolean isSql() {
        return isSql;
    }

    /// Classifies a write of the callee.
    public Reply readReply(byte[] bytes) {
        reader.onWrite(bytes[0]);
        return reader.readReply(ByteBuffer.wrap(bytes));
    }

    private Call name(ServedRequest request) {
        position++;
        if (request.sql().isPresent()) {
            isSql = true;
            var shape = new SqlShape(request.sql().get());
            var name = shape.toString();
            var functions = shape.omittedFunctions();
            // The commit stands for the functions of its writes too.
            var text = functions.isEmpty() ? name : name + " " + String.join(" ", functions);
            var call =
                    transaction.classify(
                            name.isEmpty() ? "empty query" : name, text, shape.statements());
            return new Call(
                    call.name,
                    call.access,
                    call.httpMethod,
                    call.message,
                    call.writes,
                    shape.insertion(),
                    functions,
                    false);
        }
        var words = request.text().split(" ", 3);
        var verb = words[0].toUpperCase(Locale.ROOT);

        if (verb.isEmpty()
                || !verb.chars().allMatch(it -> it >= 'A' && it <= 'Z' || "._-".indexOf(it) >= 0)) {
            return new Call(
                    "port "
                            + port
                            + (position > MAX_POSITION ? ", later call" : ", call " + position),
                    request.syntax() == ServedRequest.Syntax.SESSION
                            ? Access.READ
                            : Access.UNKNOWN);
        }
        if (request.syntax() != ServedRequest.Syntax.HTTP) {
            var argument = words.length > 1 ? words[1].toUpperCase(Locale.ROOT) : "";
            boolean isTruncated = request.text().length() >= ServedRequest.MAX_TEXT_BYTES;
            return transaction.classify(
                    RedisCommands.nameOf(verb, request.text()),
                    request.text(),
                    List.of(RedisCommands.classify(verb, argument, isTruncated)));
        }
        if (Http1Reader.CONNECT.equals(verb)) {
            return new Call(verb, Access.READ); // It only opens a tunnel for another protocol.
        }
        return new Call(
                verb + " " + routes.routeOf(words[1]),
                HTTP_READS.contains(verb) ? Access.READ : Access.WRITE,
                Optional.of(verb));
    }

    static String shorten(String name) {
        return name.codePointCount(0, name.length()) <= MAX_NAME_LENGTH
                ? name
                : name.substring(0, name.offsetByCodePoints(0, MAX_NAME_LENGTH)) + "...";
    }
}
