package io.faultline.model.runtime.disk;

import io.faultline.model.runtime.disk.DiskLoss.Change;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.IntFunction;

/// Collects a bounded list of the changes that one power failure discards.
final class Discarded {

    /// How many bytes of a write are quoted.
    static final int QUOTED = 64;

    /// The files of a host share this many places in the list.
    private static final int LISTED = 2_000;

    private final List<Change> changes = new ArrayList<>();
    private final int perFile;
    private long omitted;

    /// @param files how many files have unsynced changes
    Discarded(int files) {
        perFile = Math.max(2, LISTED / Math.max(1, files));
    }

    /// Whether a change is among the first or the last of its file.
    boolean lists(int index, int count) {
        return index < perFile / 2 || index >= count - (perFile - perFile / 2);
    }

    /// Adds the changes of one file. Only those that it [lists][#lists] are asked for.
    void add(int count, IntFunction<Change> change) {
        for (int i = 0; i < count; i++) {
            if (lists(i, count)) {
                changes.add(change.apply(i));
            } else {
                omitted++;
            }
        }
    }

    void addDirectoryEntries(List<Change> entries) {
        changes.addAll(0, entries.subList(0, Math.min(entries.size(), LISTED)));
        omitted += Math.max(0, entries.size() - LISTED);
    }

    List<Change> changes() {
        return changes;
    }

    long omitted() {
        return omitted;
    }

    /// @param length of the whole write
    static String quoted(byte[] bytes, long length) {
        var text = new StringBuilder();
        for (byte b : bytes) {
            switch (b) {
                case '\n' -> text.append("\\n");
                case '\\' -> text.append("\\\\");
                default ->
                        text.append(
                                b >= ' ' && b <= '~'
                                        ? Character.toString(b)
                                        : "\\x" + HexFormat.of().toHexDigits(b));
            }
        }
        return text + (length > bytes.length ? "..." : "");
    }
}
