package io.faultline.model.history;

import java.util.List;

/// The client request attempts and SQL transactions of a finished run, as an immutable snapshot of
/// its [RequestLog].
///
/// @param attempts in the order in which they were sent
/// @param transactions in the order in which they ended
public record RecordedRequests(List<RequestAttempt> attempts, List<SqlTransaction> transactions) {

    public static final RecordedRequests NONE = new RecordedRequests(List.of(), List.of());

    public RecordedRequests {
        attempts = List.copyOf(attempts);
        transactions = List.copyOf(transactions);
    }
}
