package io.faultline.scenario.program;

import io.faultline.model.RecordCopier;
import io.faultline.model.history.DiskLoss;
import io.faultline.model.history.DiskLoss.LostWrite;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/// Results quote the first bytes of each lost write. A start script often writes a password into a
/// file of settings, so a write that has one of the [PrivateValues] is not quoted.
public final class PrivateWrites {

    /// Shorter values, such as `1` or `on`, are in most writes by chance.
    private static final int MIN_LENGTH = 4;

    /// A quote may end within a value, so its beginning is enough.
    private static final int BEGINNING_LENGTH = 8;

    /// Quotes escape these characters.
    private static final Pattern ESCAPED = Pattern.compile("[^ -~]|[\\\\\"]");

    private PrivateWrites() {}

    /// @param programs their settings as written, with references
    public static List<DiskLoss> conceal(
            List<DiskLoss> losses, Collection<ProgramSettings> programs) {
        var parts =
                programs.stream()
                        .flatMap(PrivateValues::valuesOf)
                        .flatMap(ESCAPED::splitAsStream)
                        .filter(it -> it.length() >= MIN_LENGTH)
                        .map(it -> it.substring(0, Math.min(BEGINNING_LENGTH, it.length())))
                        .toList();
        return losses.stream().map(it -> conceal(it, parts)).toList();
    }

    private static DiskLoss conceal(DiskLoss loss, List<String> parts) {
        var changes = loss.changes().stream().map(it -> conceal(it, parts)).toList();
        return new DiskLoss(loss.host(), loss.crash(), loss.time(), changes, loss.omitted());
    }

    private static DiskLoss.Change conceal(DiskLoss.Change change, List<String> parts) {
        return change instanceof LostWrite write && parts.stream().anyMatch(write.data()::contains)
                ? RecordCopier.in(write, "data", "(private)")
                : change;
    }
}
