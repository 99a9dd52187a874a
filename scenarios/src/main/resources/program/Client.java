import static java.nio.charset.StandardCharsets.UTF_8;

import io.faultline.client.Entries;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;

/// Writes entries to the service, or verifies that none was lost.
class Client {

    private static final int TIMEOUT_MILLIS = 2000;

    /// @param args `write` to store entries continuously, or `look` to verify them
    public static void main(String... args) throws Exception {
        if (args[0].equals("write")) {
            Entries.write(Duration.ofMillis(100), entry -> ask("add " + entry, "stored"));
        } else {
            Entries.verify(List.of("server"), _ -> ask("list", "."));
        }
    }

    /// @param last the line that ends the response
    /// @return the lines before it
    private static List<String> ask(String question, String last) throws IOException {
        try (var server = new Socket()) {
            // Without timeouts, a call would wait forever for a server that has lost its power.
            server.connect(new InetSocketAddress("server", 7070), TIMEOUT_MILLIS);
            server.setSoTimeout(TIMEOUT_MILLIS);
            var in = new Scanner(server.getInputStream(), UTF_8);
            new PrintStream(server.getOutputStream(), true, UTF_8).println(question);
            var lines = new ArrayList<String>();
            while (in.hasNextLine()) {
                var line = in.nextLine();
                if (line.equals(last)) {
                    return lines;
                }
                lines.add(line);
            }
            throw new IOException("incomplete response");
        }
    }
}
