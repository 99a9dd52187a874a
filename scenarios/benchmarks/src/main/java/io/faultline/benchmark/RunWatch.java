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
    private final String check;
    private final Set<Long> seenSeeds = new HashSet<>();
    private long position;
    private long seed;
    private int otherFailures;

    /// @param check part of the signature of the failures to look for
    RunWatch(Path log, String check) {
        this.log = log;
        this.check = check;
    }

    /// Reads the runs that have finished since the last call, up to the next matching failure.
    ///
    /// @return whether there is such a failure
    boolean advance() {
        var bytes = readNewBytes();
        int start = 0;
        for (int end = 0; end < bytes.length; end++) {
            if (bytes[end] == '\n') {
                var run =
                        Fields.read(new String(bytes, start, end - start, StandardCharsets.UTF_8));
                position += end + 1 - start;
                start = end + 1;
                if (!seenSeeds.add(run.number("seed"))) {
                    continue;
                }
                long exitCode = run.number("exitCode");
                if (VIOLATION_EXIT_CODES.contains(exitCode)
                        && run.text("signature").contains(check)) {
                    seed = run.number("seed");
                    return true;
                }
                otherFailures += NON_FAILURE_EXIT_CODES.contains(exitCode) ? 0 : 1;
            }
        }
        return false;
    }

    /// Reads the file from its start again, because a resumed search may rewrite it.
    void rewind() {
        position = 0;
    }

    private byte[] readNewBytes() {
        if (Files.notExists(log)) {
            return new byte[0];
        }
        try (var in = Files.newInputStream(log)) {
            in.skipNBytes(position);
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The seed of the latest matching failure.
    long seed() {
        return seed;
    }

    long runCount() {
        return seenSeeds.size();
    }

    int otherFailures() {
        return otherFailures;
    }
}
