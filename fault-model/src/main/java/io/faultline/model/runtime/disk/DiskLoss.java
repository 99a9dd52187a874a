package io.faultline.model.runtime.disk;

import io.faultline.kernel.SimTime;

import java.util.List;
import java.util.Optional;

/// What one power failure discarded from a host's disk. It is recorded beside the trace, so it has
/// no influence on the fingerprint.
///
/// @param crash numbers the power failures of this host, from 1
/// @param changes directory entries first, then the data of each file in the order of its writes;
///   empty if nothing was lost
/// @param omitted how many more changes were discarded; a long list keeps the first and the last
///   changes of each file
public record DiskLoss(String host, int crash, SimTime time, List<Change> changes, long omitted) {

    public DiskLoss {
        changes = List.copyOf(changes);
    }

    /// A change that did not survive.
    public sealed interface Change {

        /// The absolute path that the program saw just before the crash.
        String file();

        /// When the program made the change; unknown for directory entries and mapped pages.
        default Optional<SimTime> madeAt() {
            return Optional.empty();
        }
    }

    /// A write that was lost or torn.
    ///
    /// @param kept how many of its first bytes survived; more than 0 if it was torn
    /// @param data its first bytes, as ASCII with `\n`, `\\` and `\xNN` escapes
    public record LostWrite(
            String file, SimTime time, long offset, long length, long kept, String data)
            implements Change {

        @Override
        public Optional<SimTime> madeAt() {
            return Optional.of(time);
        }

        @Override
        public String toString() {
            return "%s: %s write of bytes %s%s: \"%s\""
                    .formatted(
                            file,
                            kept == 0 ? "lost" : "torn",
                            range(offset, length),
                            kept == 0 ? "" : ", lost " + range(offset + kept, length - kept),
                            data);
        }
    }

    /// A change of a file's length, such as a truncation.
    public record LostResize(String file, SimTime time, long before, long after) implements Change {

        @Override
        public Optional<SimTime> madeAt() {
            return Optional.of(time);
        }

        @Override
        public String toString() {
            return "%s: lost resize from %s to %s bytes".formatted(file, before, after);
        }
    }

    /// Stores to adjacent pages of a memory-mapped file.
    public record LostPages(String file, long offset, long length) implements Change {
        @Override
        public String toString() {
            return file + ": lost mapped pages, bytes " + range(offset, length);
        }
    }

    /// A new file, directory or link, which is gone.
    public record LostCreation(String file) implements Change {
        @Override
        public String toString() {
            return file + ": lost creation";
        }
    }

    /// A file that was deleted or replaced by another, and is back.
    public record LostDeletion(String file) implements Change {
        @Override
        public String toString() {
            return file + ": lost deletion";
        }
    }

    /// A file that has its former name again.
    public record LostRename(String file, String from) implements Change {
        @Override
        public String toString() {
            return file + ": lost rename from " + from;
        }
    }

    private static String range(long offset, long length) {
        return offset + ".." + (offset + length - 1);
    }
}
