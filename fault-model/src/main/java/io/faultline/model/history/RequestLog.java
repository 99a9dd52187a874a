package io.faultline.model.history;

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
    private final List<Listing> listings = new ArrayList<>();
    private int statementCount;
    private boolean hasDeferredWrites;
    private boolean recordsTransactions;

    private RequestLog() {}

    public static RequestLog of(PartContext world) {
        return world.shared(RequestLog.class, RequestLog::new);
    }

    /// @param call the number that the client gave the call
    public void beginAttempt(String client, String call, String server) {
        pendingAttemptIndexes.put(List.of(client, call), attempts.size());
        attempts.add(
                new RequestAttempt(
                        client, call, server, new SimTime(Kronos.currentTime()), Optional.empty()));
    }

    /// @param isRefused whether the attempt certainly had no effect
    public void endAttempt(String client, String call, boolean isRefused, String description) {
        int position = pendingAttemptIndexes.remove(List.of(client, call));
        var begun = attempts.get(position);
        var ending =
                Optional.of(new Ending(new SimTime(Kronos.currentTime()), isRefused, description));
        attempts.set(
                position, new RequestAttempt(client, call, begun.host(), begun.sent(), ending));
    }

    /// Records that the service acknowledges writes before it stores them.
    public void recordDeferredWrite() {
        hasDeferredWrites = true;
    }

    /// Records a list that a client has just read outside the history.
    public void recordListing(
            String client, boolean isCopy, String server, long tookNanos, List<String> newIds) {
        long now = Kronos.currentTime();
        listings.add(new Listing(client, isCopy, server, now - tookNanos, now, newIds));
    }

    /// Records that a client has found all of its acknowledged writes intact.
    public void recordPassedAudit(String client, int number) {
        passedAudits.put(client, number);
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
        return new RecordedRequests(
                attempts, transactions, hasDeferredWrites, listings, dependencies);
    }

    /// The number of the last audit that a client has passed, or 0.
    public int lastPassedAudit(String client) {
        return passedAudits.getOrDefault(client, 0);
    }
}
