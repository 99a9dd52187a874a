package io.faultline.report.program;

import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.program.LogLine.Source;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Follows a warning to other hosts. A warning that ends in an identifier, such as a log position
/// or a request id, often reacts to what another host did with it just before.
final class RelatedLines {

    private static final int SHOWN = 8;

    /// A last word that has both digits and letters, such as `0x100000093` or `order-15`.
    private static final Pattern IDENTIFIER =
            Pattern.compile("(?<=[\\s=])(?=[\\w-]*\\d)(?=[\\w-]*[A-Za-z])([\\w-]{5,})\\.?$");

    private RelatedLines() {}

    /// The first warning that other hosts have led up to, after their last lines about it.
    static Optional<Lines> of(ProgramRun run, List<Line> warnings) {
        return warnings.stream().flatMap(it -> before(it, run).stream()).findFirst();
    }

    private static Optional<Lines> before(Line warning, ProgramRun run) {
        var identifier = IDENTIFIER.matcher(warning.text());
        if (!identifier.find() || run.hosts().contains(identifier.group(1))) {
            return Optional.empty();
        }
        var word = identifier.group(1);
        var last = new ArrayDeque<Line>();
        var omitted = new int[1];
        MergedLog.read(
                run,
                line -> {
                    if (line.entry() < warning.entry()
                            && line.source() == Source.OUTPUT
                            && !line.host().equals(warning.host())
                            && Mentions.find(line.text(), word, 0) >= 0) {
                        last.add(line.excerpt(Mentions.find(line.text(), word, 0)));
                    }
                    if (last.size() > SHOWN) {
                        last.removeFirst();
                        omitted[0]++;
                    }
                });
        var lines = new ArrayList<>(last);
        lines.add(warning);
        return last.isEmpty()
                ? Optional.empty()
                : Optional.of(new Lines(List.copyOf(lines), omitted[0]));
    }
}
