import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/// Build helper that runs a command under an exclusive file lock: `Locked.java FILE COMMAND…`.
///
/// The OS releases the lock however the process ends. Linux and macOS have no common command for
/// this.
class Locked {

    public static void main(String[] args) throws IOException, InterruptedException {
        try (var file =
                        FileChannel.open(
                                Path.of(args[0]),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                var _ = file.lock()) {
            var command = Arrays.asList(args).subList(1, args.length);
            int code = new ProcessBuilder(command).inheritIO().start().waitFor();
            Runtime.getRuntime().exit(code);
        }
    }
}
