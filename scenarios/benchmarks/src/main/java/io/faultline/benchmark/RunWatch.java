package io.faultline.benchmark;

import io.faultline.scenario.campaign.Fields;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/// Tails the `runs.ndjson` log of a running search, so that the defect-search benchmark can stop at
/// the first failure of the check that it is looking for.
final class RunWatch {

    /// The exit codes of violated checks.
    private static final Set<Long> VIOLATION_EXIT_CODES = Set.of(1L, 3L, 4L);

    private static final Set<Long> NON_FAILURE_EXIT_CODES = Set.of(0L, 2L);

    private final Path log;
    private final String wantedCheck;
    private final Set<Long> seenSeeds = new HashSet<>();
    private long readPosition;
    private long failingSeed;
    private int otherFailureCount;

    /// @param wantedCheck part of the signature of the failures to look for
    RunWatch(Path log, String wantedCheck) {
        this.log = log;
        this.wantedCheck = wantedCheck;
    }

    /// Reads the runs that have finished since the last call, up to the next matching failure.
    ///
    /// @return whether there is such a failure
    boolean advanceToNextMatch() {
        var bytes = readNewBytes();
        int start = 0;
        for (int end = 0; end < bytes.length; end++) {
            if (bytes[end] == '\n') {
                var run =
                        Fields.read(new String(bytes, start, end - start, StandardCharsets.UTF_8));
                readPosition += end + 1 - start;
                start = end + 1;
                if (!seenSeeds.add(run.number("seed"))) {
                    continue;
                }
                long exitCode = run.number("exitCode");
                if (VIOLATION_EXIT_CODES.contains(exitCode)
                        && run.text("signature").contains(wantedCheck)) {
                    failingSeed = run.number("seed");
                    return true;
                }
                otherFailureCount += NON_FAILURE_EXIT_CODES.contains(exitCode) ? 0 : 1;
            }
        }
        return false;
    }

    /// Reads the file from its start again, because a resumed search may rewrite it.
    void rewind() {
        readPosition = 0;
    }

    private byte[] readNewBytes() {
        if (Files.notExists(log)) {
            return new byte[0];
        }
        try (var in = Files.newInputStream(log)) {
            in.skipNBytes(readPosition);
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The seed of the latest matching failure.
    long failingSeed() {
        return failingSeed;
    }

    long runCount() {
        return seenSeeds.size();
    }

    int otherFailureCount() {
        return otherFailureCount;
    }
}
