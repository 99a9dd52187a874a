import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.NoSuchElementException;
import java.util.Scanner;

/// A file-backed service. `add TEXT` appends a line and responds with `stored`; `list` returns all
/// lines, followed by a line with a single dot.
class Server {

    private static final Path FILE = Path.of("lines.txt");

    private static final OpenOption[] APPEND = {
        StandardOpenOption.CREATE, StandardOpenOption.APPEND
    };

    public static void main(String... args) throws IOException {
        dropIncompleteLine();
        try (var port = new ServerSocket(7070)) {
            while (true) {
                try (var client = port.accept();
                        var in = new Scanner(client.getInputStream(), UTF_8);
                        var out = new PrintStream(client.getOutputStream(), false, UTF_8)) {
                    if (in.next().equals("add")) {
                        Files.writeString(FILE, in.next() + "\n", APPEND);
                        out.println("stored");
                    } else {
                        Files.readAllLines(FILE).forEach(out::println);
                        out.println(".");
                    }
                } catch (IOException | NoSuchElementException e) {
                    System.err.println(e); // The client disconnected.
                }
            }
        }
    }

    /// A power failure during a write can leave part of a line, or zeros in its place.
    private static void dropIncompleteLine() throws IOException {
        try (var file = FileChannel.open(FILE, APPEND)) {
            var intact = Files.readString(FILE).split("\0", 2)[0];
            file.truncate(intact.substring(0, intact.lastIndexOf('\n') + 1).getBytes(UTF_8).length);
        }
    }
}
