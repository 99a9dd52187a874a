package io.faultline.report.diagnosis;

import io.faultline.kernel.Trace;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProcessCrashed;
import io.faultline.report.text.LogLevel;
import io.faultline.report.text.LogTemplate;
import io.faultline.report.text.Printable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;

/// The times at which one host logged one message, or had one kind of process crash.
final class RecurringLine {

    /// The minimum number of repetitions in a loop.
    static final int MIN_ROUNDS = 5;

    /// Repetitions within this time belong to one round.
    private static final long ROUND_NANOS = Duration.ofMillis(200).toNanos();

    /// The number of distinct messages above which those that appeared only once are evicted.
    private static final int MAX_MESSAGES = 50_000;

    private static final int MAX_QUOTE_LENGTH = 160;

    /// These make a line without a level a warning.
    private static final List<String> FAILURE_WORDS =
            List.of(
                    "abort",
                    "cannot",
                    "could not",
                    "error",
                    "fail",
                    "lost",
                    "refused",
                    "timed out",
                    "timeout");

    private final Trace trace;
    private final String host;
    private final List<Round> rounds = new ArrayList<>(1);

    /// @param entry the trace index of its first line
    record Round(int entry, long time) {}

    private RecurringLine(Trace trace, String host) {
        this.trace = trace;
        this.host = host;
    }

    /// The messages of servers that have come at least twice, in order of their first appearance.
    static List<RecurringLine> in(ProgramHistory run) {
        var lines = new LinkedHashMap<List<String>, RecurringLine>();
        int limit = MAX_MESSAGES;
        for (var entry : run.trace().only(Printed.class, ProcessCrashed.class)) {
            var template = run.isClient(entry.actor()) ? "" : templateOf(entry);
            if (!template.isEmpty()) {
                lines.computeIfAbsent(
                                List.of(entry.actor(), template),
                                _ -> new RecurringLine(run.trace(), entry.actor()))
                        .add(entry);
            }
            if (lines.size() > limit) {
                lines.values().removeIf(it -> it.rounds.size() == 1);
                limit = lines.size() + MAX_MESSAGES;
            }
        }
        return lines.values().stream().filter(it -> it.rounds.size() > 1).toList();
    }

    /// Empty for a stack frame.
    static String templateOf(Trace.Entry entry) {
        var text = textOf(entry);
        return text.startsWith("\t") || text.startsWith("  ") ? "" : LogTemplate.of(text);
    }

    private static String textOf(Trace.Entry entry) {
        return entry.what() instanceof ProcessCrashed(var executable, var cause)
                ? executable + " crashes with " + cause
                : entry.what().toString();
    }

    private void add(Trace.Entry entry) {
        long now = entry.time().nanos();
        if (rounds.isEmpty() || now - rounds.getLast().time >= ROUND_NANOS) {
            rounds.add(new Round(entry.index(), now));
        }
    }

    String host() {
        return host;
    }

    long firstTime() {
        return rounds.getFirst().time;
    }

    long countBefore(long time) {
        return rounds.stream().takeWhile(it -> it.time < time).count();
    }

    /// The last rounds that follow each other without a long pause; empty if they have stopped
    /// before `end`.
    List<Round> finalRounds(long end) {
        int first = rounds.size() - 1;
        long period = gapBefore(first);
        for (int i = first - 1; i > Math.max(1, first - MIN_ROUNDS + 1); i--) {
            period = Math.max(period, gapBefore(i));
        }
        while (first > 0 && gapBefore(first) <= 2 * period) {
            first--;
        }
        return end - rounds.getLast().time <= 2 * period
                ? rounds.subList(first, rounds.size())
                : List.of();
    }

    private long gapBefore(int round) {
        return rounds.get(round).time - rounds.get(round - 1).time;
    }

    private Trace.Entry last() {
        return trace.get(rounds.getLast().entry);
    }

    boolean isCrash() {
        return last().what() instanceof ProcessCrashed;
    }

    boolean hasWarningLevel() {
        var text = textOf(last());
        return LogLevel.findIn(text)
                .map(LogLevel::isWarningOrError)
                .orElseGet(() -> LogLevel.namesException(text));
    }

    boolean isWarning() {
        var text = textOf(last());
        return isCrash()
                || LogLevel.findIn(text)
                        .map(LogLevel::isWarningOrError)
                        .orElseGet(() ->
                                LogLevel.namesException(text)
                                        || FAILURE_WORDS.stream()
                                                .anyMatch(text.toLowerCase(Locale.ROOT)::contains));
    }

    String quote() {
        var text = textOf(last());
        return "'" + Printable.sanitize(Printable.truncate(text, MAX_QUOTE_LENGTH)) + "'";
    }
}
