package io.faultline.substitute;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/// Fsyncs the data directory of a substitute server, and its parent, so that the server's files
/// survive a simulated power failure.
public final class DataDirectory {

    private DataDirectory() {}

    /// Persists its entries, and its own entry in the parent. A real installation has persisted the
    /// latter long before the server starts.
    public static void fsyncWithParent(Path directory) throws IOException {
        try (var own = FileChannel.open(directory);
                var parent = FileChannel.open(directory.getParent())) {
            own.force(true);
            parent.force(true);
        }
    }
}
