package io.faultline.report.program;

import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.program.LogLine.Source;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Follows a warning to the host that caused it. A warning that ends in an identifier, such as a
/// log position or a request id, often reacts to what another host did with it just before.
///
/// @param identifier the last word of the warning
/// @param lines what the other host logged about it, that host's roles, and the warning
record RelatedLines(String identifier, Lines lines) {

    private static final int FOLLOWED = 6;
    private static final int ROLES = 3;

    /// A word that has both digits and letters, such as `0x100000093` or `order-15`.
    private static final String IDENTIFIER =
            "(?<=[\\s=])(?=[\\w-]*\\d)(?=[\\w-]*[A-Za-z])[\\w-]{5,}";

    private static final Pattern ANY = Pattern.compile(IDENTIFIER);
    private static final Pattern LAST = Pattern.compile(IDENTIFIER + "(?=\\.?$)");

    /// A warning, and the last line about its identifier from a host that did not also warn.
    private static final class Lead {
        private final Line warning;
        private final String identifier;
        private final String template;
        private final Map<String, Line> lastByHost = new LinkedHashMap<>();
        private final List<String> alsoWarned = new ArrayList<>();

        Lead(Line warning, String identifier) {
            this.warning = warning;
            this.identifier = identifier;
            template = LogTemplate.of(LogMessage.of(warning.text()));
        }

        void read(LogLine line) {
            if (!precedes(line) || line.host().equals(warning.host())) {
                return;
            }
            int at = Mentions.find(line.text(), identifier, 0);
            if (at >= 0 && !alsoWarned.contains(line.host())) {
                var excerpt = message(line, at);
                if (LogTemplate.of(excerpt.text()).equals(template)) {
                    alsoWarned.add(line.host());
                    lastByHost.remove(line.host());
                } else {
                    lastByHost.put(line.host(), excerpt);
                }
            }
        }

        boolean precedes(LogLine line) {
            return line.entry() < warning.entry() && line.source() == Source.OUTPUT;
        }

        Optional<Line> origin() {
            return lastByHost.values().stream().max(Comparator.comparingInt(Line::entry));
        }
    }

    /// Follows the first of the warnings that another host has led up to.
    static Optional<RelatedLines> of(ProgramRun run, List<Line> warnings) {
        var leads = new ArrayList<Lead>();
        for (var warning : warnings) {
            var last = LAST.matcher(warning.text());
            if (last.find() && !run.hosts().contains(last.group())) {
                leads.add(new Lead(warning, last.group()));
            }
        }
        if (!leads.isEmpty()) {
            MergedLog.read(run, line -> leads.forEach(lead -> lead.read(line)));
        }
        return leads.stream()
                .flatMap(lead -> lead.origin().map(origin -> follow(lead, origin, run)).stream())
                .findFirst();
    }

    private static RelatedLines follow(Lead lead, Line origin, ProgramRun run) {
        var history = new History(lead, origin, run);
        MergedLog.read(run, history::read);
        var warning = lead.warning;
        var others =
                lead.alsoWarned.isEmpty()
                        ? ""
                        : " (also on " + Excerpts.list(lead.alsoWarned) + ")";
        var roles =
                run.rolePeriods().stream()
                        .filter(it -> it.host().equals(origin.host()))
                        .filter(it -> it.entry() > history.start && it.entry() < origin.entry())
                        .map(it ->
                                new Line(it.entry(), it.from(), it.host(), "became " + it.roles()))
                        .limit(ROLES);
        var last = warning.withText(LogMessage.of(warning.text()) + others);
        var lines =
                Stream.concat(Stream.concat(history.shown.stream(), roles), Stream.of(origin, last))
                        .sorted(Comparator.comparingInt(Line::entry))
                        .toList();
        return new RelatedLines(lead.identifier, new Lines(lines, history.omitted));
    }

    /// How the origin's host came by the identifiers in that line: since its last start, the first
    /// mention of each, and the first line like the origin.
    private static final class History {
        private final Line origin;
        private final String template;
        private final List<String> followed;
        private final Set<String> seen = new HashSet<>(); // looked up, never iterated
        private final List<Line> shown = new ArrayList<>();
        private int start;
        private int omitted;

        History(Lead lead, Line origin, ProgramRun run) {
            this.origin = origin;
            template = LogTemplate.of(origin.text());
            // Identifiers of one kind begin alike, as 0x93 and 0xca do.
            followed =
                    Stream.concat(Stream.of(lead.identifier), identifiers(origin).stream())
                            .filter(word -> word.charAt(0) == lead.identifier.charAt(0))
                            .filter(word -> !run.hosts().contains(word))
                            .distinct()
                            .limit(FOLLOWED)
                            .toList();
        }

        void read(LogLine line) {
            if (line.entry() >= origin.entry() || !line.host().equals(origin.host())) {
                return;
            }
            if (line.source() == Source.EVENT && line.text().equals(MergedLog.RESTARTED)) {
                start = line.entry();
                omitted = 0;
                seen.clear();
                shown.clear();
                shown.add(line.excerpt(0));
            } else if (line.source() == Source.OUTPUT) {
                followed.stream()
                        .mapToInt(word -> Mentions.find(line.text(), word, 0))
                        .filter(at -> at >= 0)
                        .findFirst()
                        .ifPresent(at -> add(message(line, at)));
            }
        }

        private void add(Line line) {
            var words = identifiers(line).stream().filter(followed::contains).toList();
            boolean isNew = seen.addAll(words);
            if (LogTemplate.of(line.text()).equals(template) && seen.add(template) || isNew) {
                shown.add(line);
            } else {
                omitted++;
            }
        }
    }

    private static Line message(LogLine line, int position) {
        var excerpt = line.excerpt(position);
        return excerpt.withText(LogMessage.of(excerpt.text()));
    }

    private static List<String> identifiers(Line line) {
        return ANY.matcher(line.text()).results().map(MatchResult::group).toList();
    }
}
