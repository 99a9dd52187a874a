package io.faultline.driver;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A connection that sends batches of commands in RESP 2. It spares a scenario without a declared
/// client the download of a client library. Its strings have one character for each byte.
final class RedisPipeline implements Closeable {
    /// A server that blocks on its replies stops reading, so a batch must fit into the buffers.
    private static final int MAX_BATCH = 500;

    private final Socket socket = new Socket();
    private final InputStream in;
    private final OutputStream out;

    /// @param strings its string, number or message; for an array, the first of each element
    /// @param elements those of an array
    record Reply(List<String> strings, List<Reply> elements, boolean isError) {
        List<String> orThrow() throws IOException {
            if (isError) {
                throw new IOException(String.join(" ", strings));
            }
            return strings;
        }
    }

    RedisPipeline(String host, int port, Duration timeout) throws IOException {
        int millis = Math.toIntExact(timeout.toMillis());
        try {
            socket.connect(new InetSocketAddress(host, port), millis);
            socket.setSoTimeout(millis);
            in = new BufferedInputStream(socket.getInputStream());
            out = new BufferedOutputStream(socket.getOutputStream());
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    Reply send(String... command) throws IOException {
        return send(List.of(List.of(command))).getFirst();
    }

    List<Reply> send(List<List<String>> commands) throws IOException {
        var replies = new ArrayList<Reply>();
        while (replies.size() < commands.size()) {
            int end = Math.min(commands.size(), replies.size() + MAX_BATCH);
            for (var command : commands.subList(replies.size(), end)) {
                writeLine("*" + command.size());
                for (var word : command) {
                    writeLine("$" + word.length());
                    writeLine(word);
                }
            }
            out.flush();
            while (replies.size() < end) {
                replies.add(readReply());
            }
        }
        return replies;
    }

    private void writeLine(String line) throws IOException {
        out.write((line + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    private Reply readReply() throws IOException {
        int type = in.read();
        var line = readLine();
        var strings = new ArrayList<String>();
        var elements = new ArrayList<Reply>();
        switch (type) {
            case '+', '-', ':' -> strings.add(line);
            case '*' -> {
                for (int left = Integer.parseInt(line); left > 0; left--) {
                    elements.add(readReply());
                    elements.getLast().strings.stream().findFirst().ifPresent(strings::add);
                }
            }
            case '$' -> {
                int length = Integer.parseInt(line);
                if (length >= 0) {
                    strings.add(new String(in.readNBytes(length), StandardCharsets.ISO_8859_1));
                    readLine();
                }
            }
            default -> throw new IOException("its reply is not in the protocol of Redis");
        }
        return new Reply(strings, elements, type == '-');
    }

    private String readLine() throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("it closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().stripTrailing();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException _) {
            // It was broken already.
        }
    }
}
