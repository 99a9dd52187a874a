package io.faultline.model.history;

import io.faultline.jdk.GuestReport;
import io.faultline.jdk.GuestReport.AttemptEnded;
import io.faultline.jdk.GuestReport.AttemptSent;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.PartContext;
import io.faultline.model.history.RequestAttempt.Ending;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Collects the request attempts of the clients that a scenario declares, and the SQL transactions
/// that database servers execute. Both are kept outside the trace, so they do not affect the run's
/// fingerprint.
public final class RequestLog {

    /// Later transactions are dropped, to bound the memory of a long run.
    private static final int MAX_STATEMENTS = 100_000;

    private final List<RequestAttempt> attempts = new ArrayList<>();

    /// The position of the pending attempt, by client and call; looked up, never iterated.
    private final Map<List<String>, Integer> pendingAttemptIndexes = new HashMap<>();

    /// By client; looked up, never iterated.
    private final Map<String, Integer> passedAudits = new HashMap<>();

    private final List<SqlTransaction> transactions = new ArrayList<>();
    private int statementCount;
    private boolean hasDeferredWrites;
    private boolean recordsTransactions;

    private RequestLog() {}

    public static RequestLog of(PartContext world) {
        return world.shared(RequestLog.class, RequestLog::new);
    }

    /// Records the beginning or the end of a client's attempt.
    public void add(String client, GuestReport.OfAttempt report) {
        var now = new SimTime(Kronos.currentTime());
        switch (report) {
            case GuestReport.WriteDeferred _ -> hasDeferredWrites = true;
            case GuestReport.AuditPassed(var number) -> passedAudits.put(client, number);
            case AttemptSent(var call, var server) -> {
                pendingAttemptIndexes.put(List.of(client, call), attempts.size());
                attempts.add(new RequestAttempt(client, call, server, now, Optional.empty()));
            }
            case AttemptEnded(var call, var isRefused, var text) -> {
                int position = pendingAttemptIndexes.remove(List.of(client, call));
                var begun = attempts.get(position);
                var ending = Optional.of(new Ending(now, isRefused, text));
                attempts.set(
                        position,
                        new RequestAttempt(client, call, begun.host(), begun.sent(), ending));
            }
        }
    }

    /// Enables the recording of SQL transactions.
    public void enableTransactionRecording() {
        recordsTransactions = true;
    }

    public boolean recordsTransactions() {
        return recordsTransactions && statementCount < MAX_STATEMENTS;
    }

    public void add(SqlTransaction transaction) {
        if (recordsTransactions()) {
            transactions.add(transaction);
            statementCount += transaction.statements().size();
        }
    }

    public RecordedRequests snapshot(List<DependencyTraffic> dependencies) {
        return new RecordedRequests(attempts, transactions, hasDeferredWrites, dependencies);
    }

    /// The number of the last audit that a client has passed, or 0.
    public int lastPassedAudit(String client) {
        return passedAudits.getOrDefault(client, 0);
    }
}
