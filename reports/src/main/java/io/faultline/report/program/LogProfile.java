package io.faultline.report.program;

import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Verdict;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// A compact summary of one run's log that a search stores, so that it can rank the log lines of
/// failing runs by their rarity in [PassingRuns].
///
/// @param templates for a passing run, the hashes of its message templates
/// @param suspects for a failing run, the warnings and errors with the highest weights
public record LogProfile(SortedSet<Integer> templates, List<SuspectLine> suspects) {

    /// These bound the size of a run's record.
    private static final int MAX_TEMPLATES = 5_000;

    private static final int MAX_SUSPECTS = 60;

    public LogProfile {
        templates = Collections.unmodifiableSortedSet(new TreeSet<>(templates));
        suspects = List.copyOf(suspects);
    }

    static LogProfile of(ProgramRun run, Verdict verdict) {
        var templates = new TreeSet<Integer>();
        if (verdict.answer() == Answer.VIOLATED) {
            var suspects =
                    EvidenceSearch.suspects(run, verdict).stream()
                            .filter(SuspectLine::isProblem)
                            .sorted(Comparator.comparingInt(it -> -it.weight()))
                            .limit(MAX_SUSPECTS)
                            .toList();
            return new LogProfile(templates, suspects);
        }
        var records =
                new LogRecords(record -> {
                    if (templates.size() < MAX_TEMPLATES
                            || record.message().beginsWarningOrError()) {
                        templates.add(record.templateHash());
                    }
                });
        MergedLog.forEachLine(run, records);
        records.flush();
        return new LogProfile(templates, List.of());
    }
}
