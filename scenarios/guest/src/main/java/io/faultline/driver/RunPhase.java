package io.faultline.driver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The phases of a run, as the simulator announces them to the test client through a file on its
/// host. Unlike a clock, the file is not skewed by faults, and it survives a restart of the client.
public enum RunPhase {
    WARMUP,
    CHAOS,
    QUIET,
    /// Follows only if the recovery is undecided. Sessions then send load again.
    EXTENDED_LOAD,
    VERIFY;

    private static final String PHASE_FILE = "phase";

    /// Called by the simulator, between events.
    ///
    /// @param directory the real location of the client's root directory
    public void writePhaseFile(Path directory) {
        try {
            Files.writeString(directory.resolve(PHASE_FILE), name());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static RunPhase current() {
        try {
            return valueOf(Files.readString(Path.of(PHASE_FILE)));
        } catch (IOException _) {
            return CHAOS; // A fault has hit the client's disk.
        }
    }

    boolean hasBegun() {
        return current().compareTo(this) >= 0;
    }
}
