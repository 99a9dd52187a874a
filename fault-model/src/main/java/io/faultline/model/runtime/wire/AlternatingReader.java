package io.faultline.model.runtime.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/// Reads a protocol in which requests and responses alternate, such as HTTP/1.1 or that of MySQL.
/// Whatever a server reads between two writes is one request.
final class AlternatingReader implements RequestReader {

    /// A MySQL packet has three bytes of length, a sequence number and a command.
    private static final int MYSQL_HEADER = 5;

    private static final byte COM_QUERY = 3;

    private final Consumer<ServedRequest> requests;
    private final ByteBuffer head = ByteBuffer.allocate(ServedRequest.MAX_TEXT_BYTES);
    private boolean isReported;

    AlternatingReader(Consumer<ServedRequest> requests) {
        this.requests = requests;
    }

    @Override
    public void read(ByteBuffer bytes, boolean isDrained) {
        if (!isReported) {
            head.put(bytes.slice(bytes.position(), Math.min(bytes.remaining(), head.remaining())));
            if (isDrained || !head.hasRemaining()) {
                report();
            }
        }
    }

    @Override
    public void onWrite(byte first) {
        if (head.position() > 0) {
            report();
        }
        isReported = false;
    }

    private void report() {
        requests.accept(request(new String(head.array(), 0, head.position(), ISO_8859_1)));
        head.clear();
        isReported = true;
    }

    private static ServedRequest request(String head) {
        if (head.length() > MYSQL_HEADER
                && head.charAt(MYSQL_HEADER - 2) == 0
                && head.charAt(MYSQL_HEADER - 1) == COM_QUERY) {
            var text = new String(head.substring(MYSQL_HEADER).getBytes(ISO_8859_1), UTF_8);
            return isPrintable(head.substring(MYSQL_HEADER, MYSQL_HEADER + 1))
                    ? ServedRequest.sql(text)
                    : ServedRequest.UNKNOWN;
        }
        int end = head.indexOf('\r');
        var line = end < 0 ? head : head.substring(0, end);
        if (line.isEmpty() || !isPrintable(line)) {
            return ServedRequest.UNKNOWN;
        }
        var words = line.split(" ", 3);
        if (words.length > 1 && words[1].startsWith("/")) {
            return ServedRequest.http(words[0], words[1]);
        }
        return end < 0 ? ServedRequest.UNKNOWN : ServedRequest.command(line);
    }

    private static boolean isPrintable(String text) {
        return text.chars().allMatch(it -> it >= ' ' && it <= '~');
    }
}
