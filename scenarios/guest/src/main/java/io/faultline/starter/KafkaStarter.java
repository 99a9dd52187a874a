package io.faultline.starter;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;

/// The main class of a real Kafka broker on a simulated host. It formats the storage with Kafka's
/// own tool if necessary, then starts the broker.
///
/// The tool does not sync all that it writes. A real cluster is formatted long before its first
/// power failure, so here formatting is made atomic and durable.
public final class KafkaStarter {

    private static final String CLUSTER_ID = "4L6g3nShT-eMCtK--X86sw";

    /// Kafka considers a directory with this file formatted.
    private static final String META_PROPERTIES = "meta.properties";

    /// Exists while the storage is being formatted.
    private static final Path FORMATTING_MARKER = Path.of("formatting").toAbsolutePath();

    private KafkaStarter() {}

    /// @param arguments the file with the broker's settings
    /// @throws Throwable what Kafka throws, such as its error for an invalid setting
    public static void main(String[] arguments) throws Throwable {
        var directories = readLogDirectories(Path.of(arguments[0]));
        try {
            if (Files.exists(FORMATTING_MARKER)
                    || directories.stream().noneMatch(KafkaStarter::isFormatted)) {
                format(arguments[0], directories);
            }
            Class.forName("kafka.Kafka")
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static boolean isFormatted(Path directory) {
        return Files.exists(directory.resolve(META_PROPERTIES));
    }

    private static List<Path> readLogDirectories(Path file) throws IOException {
        var settings = new Properties();
        try (var in = Files.newInputStream(file)) {
            settings.load(in);
        }
        return Stream.of("log.dirs", "metadata.log.dir")
                .map(settings::getProperty)
                .filter(Objects::nonNull)
                .flatMap(list -> Stream.of(list.split(",")))
                .map(name -> Path.of(name.strip()).toAbsolutePath())
                .toList();
    }

    private static void format(String settings, List<Path> directories)
            throws IOException, ReflectiveOperationException {
        Files.write(FORMATTING_MARKER, new byte[0]);
        fsync(FORMATTING_MARKER.getParent());
        for (var directory : directories) {
            Files.deleteIfExists(directory.resolve(META_PROPERTIES));
        }
        var command = new String[] {"format", "--config", settings, "--cluster-id", CLUSTER_ID};
        Class.forName("kafka.tools.StorageTool")
                .getMethod("execute", String[].class, PrintStream.class)
                .invoke(
                        null,
                        command,
                        new PrintStream(
                                OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        for (var directory : directories) {
            try (var files = Files.list(directory)) {
                for (var file : files.toList()) {
                    fsync(file);
                }
            }
            for (var at = directory; at != null; at = at.getParent()) {
                fsync(at);
            }
        }
        Files.delete(FORMATTING_MARKER);
        fsync(FORMATTING_MARKER.getParent());
    }

    private static void fsync(Path path) throws IOException {
        try (var channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
