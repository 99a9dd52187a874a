package io.faultline.scenario.campaign;

import io.faultline.report.WholeFile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Recognises a file that any release of Faultline wrote by its beginning, so that no other file is
/// replaced.
public final class OwnFile {

    /// A page's title follows the hashes of its scripts; a CSV header has the varied settings
    /// first.
    private static final int HEAD_BYTES = 8192;

    private static final Pattern SIGNATURE =
            Pattern.compile(
                    """
                    <title>[^<]*\\ –\\ Faultline</title>                             # pages
                    | \\A\\{\\s*"schemaVersion":\\ ?1,\\s*"(version|scenario|cell|files|kernel)"
                    | <property\\ name="seed".*\\s*<property\\ name="fingerprint"    # JUnit XML
                    | \\Acell,.*seed,answer,exit_code,signature,fingerprint          # CSV export
                    | \\A\\#\\ HELP\\ fault_tolerance_                               # Prometheus
                    | \\A\\{"displayTimeUnit":"ms","traceEvents":\\[                 # Perfetto
                    | \\A\\#\\ (by\\ faultline\\ |.*found\\ by\\ 'faultline\\ )      # scenarios
                    | \\Aimport\\ static.*\\s*import\\ io.faultline.scenario.Judge;  # shrunk test
                    """,
                    Pattern.COMMENTS);

    private OwnFile() {}

    /// Whether a path is a regular file that Faultline wrote.
    public static boolean isOwn(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (var in = Files.newInputStream(file)) {
            var head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8);
            return SIGNATURE.matcher(head).find();
        }
    }

    /// Checks an output file that the user named, before the work for it is done. It may be empty,
    /// as `mktemp` leaves it, or a pipe or device.
    ///
    /// @throws IOException if it cannot be written, or has content that Faultline did not write
    public static void checkReplaceable(Path file) throws IOException {
        if (Files.isRegularFile(file) && Files.size(file) > 0 && !isOwn(file)) {
            throw foreign(file);
        }
        WholeFile.check(file);
    }

    static FileSystemException foreign(Path file) {
        return new FileSystemException(
                file.toString(), null, "Faultline did not write this file; move or delete it");
    }
}
