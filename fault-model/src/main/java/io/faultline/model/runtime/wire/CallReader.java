package io.faultline.model.runtime.wire;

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

    private static final Set<String> HTTP_READS = Set.of("GET", "HEAD", "OPTIONS");
    private static final Set<String> REDIS_READS =
            Set.of(
                    "AUTH CLIENT CLUSTER COMMAND DISCARD EXEC EXISTS GET HELLO HEXISTS HGET HGETALL HKEYS HLEN HMGET INFO KEYS LINDEX LLEN LRANGE MGET MULTI PING PSUBSCRIBE PTTL QUIT REPLCONF ROLE SCAN SCARD SELECT SENTINEL SISMEMBER SMEMBERS SUBSCRIBE TTL TYPE UNSUBSCRIBE UNWATCH WATCH XLEN XRANGE XREAD ZCARD ZRANGE ZRANGEBYSCORE ZREVRANGEBYSCORE ZSCORE"
                            .split(" "));
    private static final Set<String> COMMITS = Set.of("COMMIT", "END", "EXEC");
    private static final Set<String> BEGINS = Set.of("BEGIN", "START", "MULTI");
    private static final Set<String> ABORTS = Set.of("ROLLBACK", "DISCARD");

    private final int port;
    private final HttpRoutes routes;
    private final List<ServedRequest> requests = new ArrayList<>();
    private final RequestReader reader = RequestReader.of(requests::add);
    private long requestBytes;
    private boolean mayBeKnownProtocol;
    private boolean isSql;
    private int position;
    private boolean isInTransaction;
    private Optional<String> firstWriteOfTransaction = Optional.empty();

    /// A kind of call.
    ///
    /// @param httpMethod empty for any other protocol than HTTP/1
    public record Call(String name, Access access, Optional<String> httpMethod) {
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
        var buffer = ByteBuffer.wrap(bytes);
        mayBeKnownProtocol |=
                requestBytes == 0 && (bytes[0] == '*' || Http1Reader.beginsWithMethod(buffer));
        requestBytes += bytes.length;
        requests.clear();
        reader.read(
                buffer, !mayBeKnownProtocol || requestBytes >= ProtocolDetector.DETECTION_BYTES);
        return requests.stream()
                .map(this::name)
                .map(it -> new Call(shorten(it.name), it.access, it.httpMethod))
                .toList();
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
        if (request.syntax() == ServedRequest.Syntax.SQL) {
            isSql = true;
            var shape = new SqlShape(request.text());
            return shape.toString().isEmpty()
                    ? new Call("empty query", Access.READ)
                    : inTransaction(shape.transactionVerb(), shape.toString(), shape.isWrite());
        }
        var words = request.text().split(" ", 2);
        var verb = words[0].toUpperCase(Locale.ROOT);
        if (verb.isEmpty()
                || !verb.chars().allMatch(it -> it >= 'A' && it <= 'Z' || it == '.' || it == '_')) {
            return new Call(
                    "port "
                            + port
                            + (position > MAX_POSITION ? ", later call" : ", call " + position),
                    Access.UNKNOWN);
        }
        return request.syntax() == ServedRequest.Syntax.HTTP
                ? new Call(
                        verb + " " + routes.routeOf(words[1]),
                        HTTP_READS.contains(verb) ? Access.READ : Access.WRITE,
                        Optional.of(verb))
                : inTransaction(verb, verb, !REDIS_READS.contains(verb));
    }

    /// All commits have the same text, so each is named after the first write of its transaction.
    private Call inTransaction(String verb, String name, boolean isWrite) {
        var call =
                firstWriteOfTransaction
                        .filter(_ -> COMMITS.contains(verb))
                        .map(it -> new Call(verb + " after " + it, Access.WRITE));
        if (BEGINS.contains(verb) || COMMITS.contains(verb) || ABORTS.contains(verb)) {
            firstWriteOfTransaction = Optional.empty();
            isInTransaction = BEGINS.contains(verb);
        } else if (isWrite && firstWriteOfTransaction.isEmpty()) {
            firstWriteOfTransaction = Optional.of(name);
        }
        var write = isInTransaction ? Access.UNCOMMITTED : Access.WRITE;
        return call.orElse(new Call(name, isWrite ? write : Access.READ));
    }

    private static String shorten(String name) {
        return name.codePointCount(0, name.length()) <= MAX_NAME_LENGTH
                ? name
                : name.substring(0, name.offsetByCodePoints(0, MAX_NAME_LENGTH)) + "...";
    }
}
