package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.program.LogLine.Source;
import io.faultline.report.program.LogRecords.LogRecord;
import io.faultline.report.text.LogLevel;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/// Scores the log records before a failure as root-cause candidates. Each message template is
/// weighted by its level, its host, when it first occurred and how often, using only the failing
/// run. No rule is specific to a program.
final class SuspectSearch {

    private static final int MAX_SHOWN = 8;
    private static final int MAX_TEMPLATES = 10_000;

    /// A record that this fraction of the passing runs have is never shown.
    private static final double COMMON_RUN_FRACTION = 0.75;

    /// The factors of a weight, relative to an error.
    private static final double WARNING_FACTOR = 0.8;

    private static final double INFO_FACTOR = 0.4;
    private static final double EXCEPTION_FACTOR = 1.25;
    private static final double FIRST_ERROR_FACTOR = 1.5;
    private static final double BEFORE_OPERATION_FACTOR = 0.5;
    private static final double BEFORE_FAULTS_FACTOR = 0.2;
    private static final double REPETITION_FACTOR = 0.25;

    /// Any fault breaks connections. Passing runs show that; without them, it is assumed.
    private static final double BROKEN_CONNECTION_FACTOR = 0.5;

    private static final List<String> CONNECTION_EXCEPTIONS =
            List.of("java.net.", "java.io.EOFException", "java.nio.channels.Closed");

    /// The period in which the cause lies.
    ///
    /// @param operationStart the start of the first operation that is involved, or else the first
    ///   fault
    record Period(SimTime firstFaultTime, SimTime operationStart, SimTime failureTime) {}

    /// @param heaviestRecord the occurrence with the highest weight
    private record Occurrences(LogRecord heaviestRecord, double weight, SimTime first, int count) {}

    private final Period period;
    private final ToDoubleFunction<String> hostWeight;
    private final Map<Integer, Occurrences> occurrencesByTemplate = new LinkedHashMap<>();
    private LogRecord firstError;

    /// @param hostWeight 1 for a host that the failure implicates, less for others
    SuspectSearch(Period period, ToDoubleFunction<String> hostWeight) {
        this.period = period;
        this.hostWeight = hostWeight;
    }

    void read(LogRecord record) {
        var time = record.message().time();
        if (time.isAfter(period.failureTime())) {
            return;
        }
        if (isEarlierError(record)) {
            firstError = record;
        }
        int template = record.templateHash();
        if (occurrencesByTemplate.size() < MAX_TEMPLATES
                || occurrencesByTemplate.containsKey(template)) {
            occurrencesByTemplate.merge(
                    template, new Occurrences(record, weight(record), time, 1), this::merge);
        }
    }

    /// The first error of an implicated host precedes the errors that follow from it.
    private boolean isEarlierError(LogRecord record) {
        var message = record.message();
        return message.level() == LogLevel.ERROR
                && !isBrokenConnection(record)
                && recencyFactor(message.time()) == 1
                && hostWeight.applyAsDouble(message.host()) == 1
                && (firstError == null || message.entryIndex() < firstError.message().entryIndex());
    }

    private boolean coincidesWithFirstError(LogLine message) {
        return firstError != null
                && message.level() == LogLevel.ERROR
                && message.host().equals(firstError.message().host())
                && Math.abs(message.time().nanos() - firstError.message().time().nanos())
                        <= LogClassifier.SAME_RECORD_NANOS;
    }

    private static boolean isBrokenConnection(LogRecord record) {
        return CONNECTION_EXCEPTIONS.stream().anyMatch(record.rootCause().orElse("")::startsWith);
    }

    private Occurrences merge(Occurrences earlier, Occurrences later) {
        var best = later.weight > earlier.weight ? later : earlier;
        var first = later.first.isBefore(earlier.first) ? later.first : earlier.first;
        return new Occurrences(best.heaviestRecord, best.weight, first, earlier.count + 1);
    }

    private double weight(LogRecord record) {
        var message = record.message();
        double level =
                switch (message.level()) {
                    case ERROR -> 1;
                    case WARN -> message.source() == Source.EVENT ? INFO_FACTOR : WARNING_FACTOR;
                    case INFO, DEBUG -> INFO_FACTOR;
                };
        return level
                * (record.rootCause().isPresent() ? EXCEPTION_FACTOR : 1)
                * (message.host().isEmpty() ? 1 : hostWeight.applyAsDouble(message.host()))
                * Math.sqrt(recencyFactor(message.time()));
    }

    private double recencyFactor(SimTime time) {
        if (time.isBefore(period.firstFaultTime())) {
            return BEFORE_FAULTS_FACTOR;
        }
        return time.isBefore(period.operationStart()) ? BEFORE_OPERATION_FACTOR : 1;
    }

    /// @param isCompared whether they will be compared with passing runs
    List<SuspectLine> suspects(boolean isCompared) {
        return occurrencesByTemplate.entrySet().stream()
                .map(it -> toSuspectLine(it.getKey(), it.getValue(), isCompared))
                .toList();
    }

    /// The recency of the best occurrence and that of the first count equally.
    private SuspectLine toSuspectLine(int template, Occurrences all, boolean isCompared) {
        double weight =
                all.weight
                        * (!isCompared && isBrokenConnection(all.heaviestRecord)
                                ? BROKEN_CONNECTION_FACTOR
                                : 1)
                        * (coincidesWithFirstError(all.heaviestRecord.message())
                                ? FIRST_ERROR_FACTOR
                                : 1)
                        * Math.sqrt(recencyFactor(all.first))
                        / (1 + REPETITION_FACTOR * StrictMath.log(all.count));
        return new SuspectLine(
                template,
                (int) Math.round(100 * weight),
                all.heaviestRecord.message().level().isWarningOrError()
                        || all.heaviestRecord.rootCause().isPresent(),
                all.heaviestRecord.toEvidenceLine());
    }

    /// The best suspects, in order of rank. Without passing runs, only warnings and errors since
    /// the first fault qualify.
    Lines topSuspectLines(PassingRuns passing) {
        var candidates =
                suspects(passing.runCount() > 0).stream()
                        .filter(it ->
                                passing.runCount() > 0
                                        || it.isProblem()
                                                && !it.line()
                                                        .time()
                                                        .isBefore(period.firstFaultTime()))
                        .filter(it ->
                                passing.templateProbability(it.template()) < COMMON_RUN_FRACTION)
                        .toList();
        var lines =
                SuspectLine.ranked(candidates, passing, MAX_SHOWN).stream()
                        .map(it ->
                                it.line()
                                        .withText(passingRunsLabel(it, passing) + it.line().text()))
                        .toList();
        return new Lines(lines, 0);
    }

    private static String passingRunsLabel(SuspectLine suspect, PassingRuns passing) {
        return passing.runCount() == 0
                ? ""
                : "[%s/%s] "
                        .formatted(
                                passing.runsWithTemplate(suspect.template()), passing.runCount());
    }
}
