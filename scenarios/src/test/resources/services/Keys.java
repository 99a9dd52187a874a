import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/// Sends Redis commands, each on a new connection, and prints the first line of each reply. An
/// argument that is a number waits for so many seconds.
class Keys {

    public static void main(String[] arguments) throws IOException, InterruptedException {
        for (var argument : arguments) {
            if (Character.isDigit(argument.charAt(0))) {
                Thread.sleep(1000L * Integer.parseInt(argument));
            } else {
                System.out.println(argument + " -> " + send(argument.split(" ")));
            }
        }
    }

    private static String send(String... words) throws IOException {
        var text = new StringBuilder("*" + words.length + "\r\n");
        for (var word : words) {
            text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
        }
        try (var socket = new Socket("cache", 6379)) {
            socket.getOutputStream().write(text.toString().getBytes(StandardCharsets.UTF_8));
            return new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .readLine();
        }
    }
}
