package io.faultline.scenario.format;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Recognizes common binary formats, such as Excel workbooks and gzip, by their magic bytes. It
/// gives a helpful error when a scenario names such a file where text is expected.
final class BinaryFileTypes {
    private BinaryFileTypes() {}

    /// The longest prefix is that of SQLite.
    static final int MAGIC_BYTES = 16;

    private static final String SAVE_AS_CSV_HINT = "; save the sheet as CSV";

    /// The description and remedy for each magic prefix, which is a regular expression.
    private static final Map<String, String> DESCRIPTIONS_BY_MAGIC = new LinkedHashMap<>();

    static {
        DESCRIPTIONS_BY_MAGIC.put(
                "PK\u0003\u0004", "a workbook or another ZIP archive" + SAVE_AS_CSV_HINT);
        DESCRIPTIONS_BY_MAGIC.put(
                "\u00D0\u00CF\u0011\u00E0", "a legacy Excel workbook" + SAVE_AS_CSV_HINT);
        DESCRIPTIONS_BY_MAGIC.put("\u001F\u008B", "compressed by gzip; unpack it first");
        DESCRIPTIONS_BY_MAGIC.put("BZh", "compressed by bzip2; unpack it first");
        DESCRIPTIONS_BY_MAGIC.put("\u00FD7zXZ", "compressed by xz; unpack it first");
        DESCRIPTIONS_BY_MAGIC.put("\\(\u00B5/\u00FD", "compressed by zstd; unpack it first");
        DESCRIPTIONS_BY_MAGIC.put("PAR1", "a Parquet file; export it as CSV");
        DESCRIPTIONS_BY_MAGIC.put("SQLite format 3", "a SQLite database; export the table as CSV");
        DESCRIPTIONS_BY_MAGIC.put("%PDF-", "a PDF; copy the table into a CSV file");
        // The type of the run record, the length of the version, and the version.
        DESCRIPTIONS_BY_MAGIC.put(
                "\\x00{4}[\\x05-\\x20]\\d\\.\\d+\\.\\d",
                "the binary simulation.log of a newer Gatling; copy the percentiles from its"
                        + " report, as in empirical(min=3ms,p50=12ms,p95=40ms,p99=90ms,max=1s)");
    }

    /// The description of a binary file with a remedy; empty if the file may be text.
    static Optional<String> describe(byte[] bytes) {
        var beginning =
                new String(
                        Arrays.copyOf(bytes, Math.min(MAGIC_BYTES, bytes.length)),
                        StandardCharsets.ISO_8859_1);
        return DESCRIPTIONS_BY_MAGIC.entrySet().stream()
                .filter(kind -> beginning.matches("(?s)" + kind.getKey() + ".*"))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
