package io.faultline.model.history;

import io.faultline.kernel.SimTime;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A report of the unsynced writes and directory operations that one simulated power failure
/// discarded from a host's disk. It is kept outside the trace, so it does not affect the run's
/// fingerprint.
///
/// @param crash numbers the power failures of this host, from 1
/// @param changes directory operations first, then the changes to each file, all in their order;
///   empty if nothing was lost
/// @param omitted how many more changes were discarded; a long list keeps the first and the last
///   changes of each file
public record DiskLoss(String host, int crash, SimTime time, List<Change> changes, long omitted) {

    private static final String FAILED_SYNC_SUFFIX = " after a failed fsync or writeback";

    public DiskLoss {
        changes = List.copyOf(changes);
    }

    /// A change that did not survive.
    public sealed interface Change {

        /// The absolute path that the program saw just before the crash; for a directory operation,
        /// at the time of the operation.
        String file();

        /// When the program made the change; unknown for mapped pages.
        default Optional<SimTime> madeAt() {
            return Optional.empty();
        }
    }

    /// A change that a system call made, at a known time.
    public sealed interface TimedChange extends Change {
        SimTime time();

        @Override
        default Optional<SimTime> madeAt() {
            return Optional.of(time());
        }
    }

    /// Consecutive bytes of a file.
    public record ByteRange(long offset, long length) {

        public long end() {
            return offset + length;
        }

        @Override
        public String toString() {
            return formatRange(offset, length);
        }
    }

    /// What a file holds in place of appended bytes, if its new length survived without them.
    public enum Filler {
        NONE,
        ZEROS,
        GARBAGE
    }

    /// A write that was lost or torn.
    ///
    /// @param lost the parts that did not survive, in order
    /// @param syncFailed whether it was lost because a failed fsync or writeback had marked its
    ///   pages clean
    /// @param data its first bytes, as ASCII with `\n`, `\\` and `\xNN` escapes
    public record LostWrite(
            String file,
            SimTime time,
            long offset,
            long length,
            List<ByteRange> lost,
            Filler filler,
            boolean syncFailed,
            String data)
            implements TimedChange {

        private static final int MAX_SHOWN_RANGES = 3;

        public LostWrite {
            lost = List.copyOf(lost);
        }

        /// Whether some of its bytes are not lost.
        public boolean isTorn() {
            return lost.getFirst().length() < length;
        }

        @Override
        public String toString() {
            return "%s: %s write of bytes %s%s%s%s: \"%s\""
                    .formatted(
                            file,
                            isTorn() ? "torn" : "lost",
                            formatRange(offset, length),
                            syncFailed ? FAILED_SYNC_SUFFIX : "",
                            isTorn() ? ", lost " + formatLostRanges() : "",
                            switch (filler) {
                                case NONE -> "";
                                case ZEROS -> ", leaving zeros";
                                case GARBAGE -> ", leaving garbage";
                            },
                            data);
        }

        private String formatLostRanges() {
            return lost.stream()
                            .limit(MAX_SHOWN_RANGES)
                            .map(ByteRange::toString)
                            .collect(Collectors.joining(", "))
                    + (lost.size() > MAX_SHOWN_RANGES
                            ? " and %s more".formatted(lost.size() - MAX_SHOWN_RANGES)
                            : "");
        }
    }

    /// A change of a file's length, such as a truncation.
    public record LostResize(String file, SimTime time, long before, long after)
            implements TimedChange {

        @Override
        public String toString() {
            return "%s: lost resize from %s to %s bytes".formatted(file, before, after);
        }
    }

    /// Stores to adjacent pages of a memory-mapped file.
    ///
    /// @param syncFailed as in [LostWrite]
    public record LostPages(String file, long offset, long length, boolean syncFailed)
            implements Change {
        @Override
        public String toString() {
            return "%s: lost mapped pages, bytes %s%s"
                    .formatted(
                            file,
                            formatRange(offset, length),
                            syncFailed ? FAILED_SYNC_SUFFIX : "");
        }
    }

    /// A new file, directory or link, which is gone.
    public record LostCreation(String file, SimTime time) implements TimedChange {

        @Override
        public String toString() {
            return file + ": lost creation";
        }
    }

    /// The removal of a file that was deleted or replaced by another.
    public record LostDeletion(String file, SimTime time) implements TimedChange {

        @Override
        public String toString() {
            return file + ": lost deletion";
        }
    }

    /// A file that has its former name again.
    public record LostRename(String file, SimTime time, String from) implements TimedChange {

        @Override
        public String toString() {
            return file + ": lost rename from " + from;
        }
    }

    private static String formatRange(long offset, long length) {
        return offset + ".." + (offset + length - 1);
    }
}
