package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.history.RequestAttempt;
import io.faultline.model.history.SqlTransaction;
import io.faultline.model.history.SqlTransaction.Statement;
import io.faultline.report.invariant.history.Anomaly;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Traces the writes involved in a consistency anomaly, for the failure report: each attempt of the
/// client's request, and the SQL transactions and Redis commands that mention the written ids.
final class WriteTrail {

    static final String TITLE = "Requests and transactions";

    private static final int MAX_SHOWN = 40;

    private final ProgramRun run;
    private final List<String> writtenIds;
    private final List<ClientCall> writes;
    private final List<Line> lines = new ArrayList<>();

    private WriteTrail(Anomaly anomaly, ProgramRun run) {
        this.run = run;
        writes =
                run.calls().stream()
                        .filter(it ->
                                anomaly.calls().contains(it.invocationIndex())
                                        && it.writtenValue().isPresent())
                        .toList();
        writtenIds =
                Stream.concat(
                                anomaly.values().stream(),
                                writes.stream().flatMap(it -> it.writtenValue().stream()))
                        .distinct()
                        .toList();
    }

    /// In order of time; empty unless the clients are declared.
    static Optional<Lines> of(Anomaly anomaly, ProgramRun run) {
        var trail = new WriteTrail(anomaly, run);
        trail.writes.forEach(trail::addAttemptStarts);
        var transactions =
                run.clientHistory().requests().transactions().stream()
                        .filter(it -> it.statements().stream().anyMatch(trail::mentionsId))
                        .toList();
        transactions.forEach(it -> trail.add(it, describeSender(it, transactions)));
        trail.writes.forEach(trail::addAttemptOutcomes);
        var shown =
                trail.lines.stream()
                        .sorted(Comparator.comparing(Line::time))
                        .limit(MAX_SHOWN)
                        .toList();
        return Optional.of(new Lines(shown, trail.lines.size() - shown.size()))
                .filter(_ -> !shown.isEmpty());
    }

    private void addAttemptStarts(ClientCall write) {
        var attempts = run.clientHistory().attempts(write);
        for (int i = 0; i < attempts.size(); i++) {
            var attempt = attempts.get(i);
            var text =
                    "%s is sent to %s".formatted(attemptLabel(write, attempts, i), attempt.host());
            lines.add(
                    new Line(
                            write.invocationIndex(),
                            attempt.sent(),
                            write.client(),
                            Excerpts.truncateLine(text)));
        }
    }

    private void addAttemptOutcomes(ClientCall write) {
        var attempts = run.clientHistory().attempts(write);
        for (int i = 0; i < attempts.size(); i++) {
            var name = attemptLabel(write, attempts, i);
            attempts.get(i)
                    .ending()
                    .ifPresent(ending ->
                            add(
                                    ending.time(),
                                    write.client(),
                                    Excerpts.truncateLine(name + ": " + ending.text())));
        }
    }

    private static String attemptLabel(ClientCall write, List<RequestAttempt> attempts, int index) {
        var id = write.writtenValue().orElseThrow();
        return attempts.size() == 1
                ? "the write of " + id
                : "attempt %s of %s".formatted(index + 1, id);
    }

    /// The client of a transaction, with the number of its connection if it used several.
    private static String describeSender(SqlTransaction transaction, List<SqlTransaction> all) {
        var ports =
                all.stream()
                        .filter(it -> it.client().equals(transaction.client()))
                        .sorted(Comparator.comparing(it -> it.statements().getFirst().time()))
                        .map(SqlTransaction::port)
                        .distinct()
                        .toList();
        return transaction.client()
                + (ports.size() == 1
                        ? ""
                        : ", connection " + (ports.indexOf(transaction.port()) + 1));
    }

    private void add(SqlTransaction transaction, String sender) {
        var from = "from " + sender + ": ";
        transaction.statements().stream()
                .filter(it -> it.isError() || mentionsId(it))
                .forEach(it -> add(it.time(), transaction.host(), from + describe(it)));
        Optional<String> ending =
                switch (transaction.ending()) {
                    case COMMITTED -> Optional.of("committed");
                    case ROLLED_BACK -> Optional.of("rolled back");
                    case DISCONNECTED ->
                            Optional.of(
                                    "the connection ended before the server confirmed a commit");
                    case NONE -> Optional.empty();
                };
        ending.ifPresent(it -> add(transaction.end(), transaction.host(), from + it));
    }

    private void add(SimTime time, String host, String text) {
        lines.add(new Line(Trace.NO_CAUSE, time, host, text));
    }

    /// A short id, such as `17`, occurs by coincidence. It counts only as a whole value, in a
    /// statement that returns it alone or that runs during its write.
    private boolean mentionsId(Statement statement) {
        return writtenIds.stream()
                .anyMatch(id ->
                        Mentions.isDistinctive(id)
                                ? Stream.of(
                                                List.of(statement.text()),
                                                statement.parameters(),
                                                statement.returned())
                                        .flatMap(List::stream)
                                        .anyMatch(it -> Mentions.indexOfWord(it, id, 0) >= 0)
                                : statement.returned().equals(List.of(id))
                                        || (statement.parameters().contains(id)
                                                        || statement.returned().contains(id))
                                                && isDuringWrite(id, statement.time()));
    }

    private boolean isDuringWrite(String id, SimTime time) {
        return writes.stream()
                .filter(it -> it.writtenValue().equals(Optional.of(id)))
                .anyMatch(it ->
                        !time.isBefore(run.timeOfEntry(it.invocationIndex()))
                                && !time.isAfter(run.endTime(it)));
    }

    private String describe(Statement statement) {
        return excerpt(String.join(" ", statement.text().strip().split("\\s+")))
                + formatValues(" with ", statement.parameters())
                + (statement.isError() ? " → error: " : " → ")
                + (statement.result().isEmpty()
                        ? "no answer"
                        : Excerpts.truncateLine(statement.result()))
                + formatValues(", returning ", statement.returned());
    }

    private String formatValues(String introduction, List<String> values) {
        return values.isEmpty()
                ? ""
                : introduction
                        + excerpt(values.stream().collect(Collectors.joining(", ", "(", ")")));
    }

    private String excerpt(String text) {
        return Excerpts.excerptAround(
                text,
                writtenIds.stream()
                        .mapToInt(id -> Mentions.indexOfWord(text, id, 0))
                        .filter(at -> at >= 0)
                        .min()
                        .orElse(0));
    }
}
