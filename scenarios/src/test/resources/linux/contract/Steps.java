import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/// File and socket steps whose output is the same on Linux, on a Java host and on a native host.
class Steps {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    public static void main(String... arguments) throws IOException {
        var directory = Files.createDirectory(Path.of("steps"));
        entries(directory);
        contents(directory.resolve("data"));
        step("watch", () -> watch(Files.createDirectory(directory.resolve("watched"))));
        sockets();
        System.out.println("done");
    }

    private static void step(String name, Callable<?> action) {
        try {
            System.out.println(name + ": " + action.call());
        } catch (Exception e) {
            System.out.println(name + ": " + e);
        }
    }

    private static void entries(Path directory) {
        var file = directory.resolve("file");
        var link = directory.resolve("link");
        step("create", () -> Files.writeString(file, "one"));
        step("create again", () -> Files.createFile(file));
        step("directory over a file", () -> Files.createDirectory(file));
        step("below a file", () -> Files.createFile(file.resolve("child")));
        step("below nothing", () -> Files.createFile(directory.resolve("none/child")));
        step("hard link", () -> Files.getAttribute(Files.createLink(link, file), "unix:nlink"));
        step(
                "delete a link",
                () -> List.of(Files.deleteIfExists(link), Files.getAttribute(file, "unix:nlink")));
        step(
                "symbolic link",
                () -> Files.readString(Files.createSymbolicLink(link, file.getFileName())));
        step("target", () -> Files.readSymbolicLink(link));
        step("delete a full directory", () -> Files.deleteIfExists(directory));
        step(
                "replace",
                () ->
                        Files.readString(
                                Files.move(
                                        Files.writeString(directory.resolve("new"), "two"),
                                        file,
                                        StandardCopyOption.ATOMIC_MOVE)));
        step(
                "time",
                () ->
                        Files.getLastModifiedTime(
                                Files.setLastModifiedTime(
                                        file, FileTime.fromMillis(1_000_000_123))));
        step(
                "permissions",
                () ->
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(
                                        Files.setPosixFilePermissions(
                                                file,
                                                PosixFilePermissions.fromString("rw-r-----")))));
        step("list", () -> Files.list(directory).sorted().toList());
    }

    private static void contents(Path file) throws IOException {
        try (var channel =
                        FileChannel.open(
                                file,
                                StandardOpenOption.CREATE,
                                StandardOpenOption.READ,
                                StandardOpenOption.WRITE,
                                StandardOpenOption.DSYNC);
                var appending = FileChannel.open(file, StandardOpenOption.APPEND)) {
            step(
                    "write beyond the end",
                    () ->
                            List.of(
                                    channel.write(ByteBuffer.wrap(new byte[] {1}), 5),
                                    channel.size()));
            step(
                    "positional append",
                    () ->
                            List.of(
                                    appending.write(ByteBuffer.wrap(new byte[] {2}), 0),
                                    channel.size()));
            step(
                    "map",
                    () ->
                            channel.map(FileChannel.MapMode.READ_WRITE, 0, 8192)
                                    .put(5000, (byte) 3)
                                    .get(6));
            step("read a store", () -> Files.readAllBytes(file)[5000]);
            step("truncate", () -> channel.truncate(7).size());
            step("transfer", () -> List.of(channel.transferTo(5, 9, appending), channel.size()));
            step("lock", () -> channel.tryLock(0, 1, false).isValid());
            step(
                    "read after deletion",
                    () ->
                            List.of(
                                    Files.deleteIfExists(file),
                                    channel.read(ByteBuffer.allocate(99), 0)));
        }
    }

    private static List<String> watch(Path directory) throws IOException, InterruptedException {
        try (var service = FileSystems.getDefault().newWatchService()) {
            directory.register(
                    service,
                    StandardWatchEventKinds.ENTRY_CREATE,
                    StandardWatchEventKinds.ENTRY_DELETE);
            Files.delete(
                    Files.move(Files.createFile(directory.resolve("a")), directory.resolve("b")));
            var events = new ArrayList<String>();
            while (!events.contains("ENTRY_DELETE b")) {
                var key = service.take();
                key.pollEvents().forEach(it -> events.add(it.kind() + " " + it.context()));
                key.reset();
            }
            return events;
        }
    }

    private static void sockets() throws IOException {
        var listener = new ServerSocket(0, 5, LOOPBACK);
        var address = new InetSocketAddress(LOOPBACK, listener.getLocalPort());
        try (var client = new Socket(LOOPBACK, address.getPort());
                var server = listener.accept();
                var other = new Socket(LOOPBACK, address.getPort());
                var resetting = listener.accept()) {
            step("bind again", () -> new ServerSocket(address.getPort(), 5, LOOPBACK));
            client.setSoTimeout(50);
            step("timeout", () -> client.getInputStream().read());
            client.getOutputStream().write(7);
            client.shutdownOutput();
            step(
                    "half-close",
                    () -> List.of(server.getInputStream().read(), server.getInputStream().read()));
            resetting.setSoLinger(true, 0);
            resetting.close();
            step("reset", () -> other.getInputStream().read());
        }
        listener.close();
        step("refusal", () -> new Socket(LOOPBACK, address.getPort()));
    }
}
