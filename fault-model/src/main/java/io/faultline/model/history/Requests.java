package io.faultline.model.history;

import java.util.List;

/// The client request attempts and SQL transactions of a finished run, as an immutable snapshot of
/// its [RequestLog].
///
/// @param attempts in the order in which they were sent
/// @param transactions in the order in which they ended
public record Requests(List<RequestAttempt> attempts, List<SqlTransaction> transactions) {

    public static final Requests NONE = new Requests(List.of(), List.of());

    public Requests {
        attempts = List.copyOf(attempts);
        transactions = List.copyOf(transactions);
    }
}
