package io.faultline.scenario;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Skips tests whose native programs cannot run on this machine. With `-Dservers.required`, as in
/// CI, such tests fail instead.
public final class InstalledPrograms {

    private InstalledPrograms() {}

    /// Skips the test unless all these commands are on the `PATH`.
    public static void assumeInstalled(String... commands) {
        for (var command : commands) {
            if (Stream.of(System.getenv("PATH").split(File.pathSeparator))
                    .noneMatch(directory -> Files.isExecutable(Path.of(directory, command)))) {
                skip(command + " is not on the PATH");
            }
        }
    }

    public static void skip(String reason) {
        if (Boolean.getBoolean("servers.required")) {
            throw new AssertionError(reason);
        }
        System.out.println("SKIPPED a test with a native program: " + reason);
        abort(reason);
    }
}
