package io.faultline.model.runtime.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/// Reads a protocol in which requests and responses alternate, such as that of MySQL. Whatever a
/// server reads between two writes is one request.
final class AlternatingReader implements RequestReader {

    /// A MySQL packet has three bytes of length, a sequence number and a command.
    private static final int MYSQL_HEADER_SIZE = 5;

    private static final byte COM_QUERY = 3;

    private final Consumer<ServedRequest> onRequest;
    private final ByteBuffer requestPrefix = ByteBuffer.allocate(ServedRequest.MAX_TEXT_BYTES);
    private final MySqlStatements statements = new MySqlStatements();
    private boolean isRequestReported;
    private boolean isSql;

    AlternatingReader(Consumer<ServedRequest> onRequest) {
        this.onRequest = onRequest;
    }

    @Override
    public void read(ByteBuffer bytes, boolean isDrained) {
        if (!isRequestReported) {
            if (requestPrefix.position() == 0 && bytes.hasRemaining()) {
                statements.skipCloses(bytes);
                if (!bytes.hasRemaining()) {
                    return;
                }
            }
            requestPrefix.put(
                    bytes.slice(
                            bytes.position(),
                            Math.min(bytes.remaining(), requestPrefix.remaining())));
            if (isDrained || !requestPrefix.hasRemaining()) {
                reportRequest();
            }
        }
    }

    @Override
    public void onWrite(byte first) {
        if (requestPrefix.position() > 0) {
            reportRequest();
        }
        isRequestReported = false;
    }

    @Override
    public Reply readReply(ByteBuffer bytes) {
        var reply = statements.readReply(bytes);
        return isSql ? reply : Reply.SUCCESS;
    }

    private void reportRequest() {
        var request =
                statements
                        .readRequest(requestPrefix.flip())
                        .orElseGet(() -> parseRequest(ISO_8859_1.decode(requestPrefix).toString()));
        isSql = request.syntax() == ServedRequest.Syntax.SQL;
        onRequest.accept(request);
        requestPrefix.clear();
        isRequestReported = true;
    }

    private static ServedRequest parseRequest(String head) {
        if (head.length() > MYSQL_HEADER_SIZE
                && head.charAt(MYSQL_HEADER_SIZE - 2) == 0
                && head.charAt(MYSQL_HEADER_SIZE - 1) == COM_QUERY) {
            return MySqlQuery.statementOf(head.substring(MYSQL_HEADER_SIZE).getBytes(ISO_8859_1))
                    .map(ServedRequest::ofSql)
                    .orElse(ServedRequest.UNKNOWN);
        }
        int end = head.indexOf('\r');
        var line = end < 0 ? head : head.substring(0, end);
        if (line.isEmpty() || !isPrintable(line)) {
            return ServedRequest.UNKNOWN;
        }
        var words = line.split(" ", 3);
        if (words.length > 1 && words[1].startsWith("/")) {
            return ServedRequest.ofHttp(words[0], words[1]);
        }
        return end < 0 ? ServedRequest.UNKNOWN : ServedRequest.ofRedisCommand(line);
    }

    private static boolean isPrintable(String text) {
        return text.chars().allMatch(it -> it >= ' ' && it <= '~');
    }
}
