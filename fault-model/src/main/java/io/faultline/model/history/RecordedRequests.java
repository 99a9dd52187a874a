package io.faultline.model.history;

import java.util.List;

/// The client request attempts and SQL transactions of a finished run, as an immutable snapshot of
/// its [RequestLog].
///
/// @param attempts in the order in which they were sent
/// @param transactions in the order in which they ended
/// @param defersWrites whether a service was seen to acknowledge a write before it stored it
/// @param dependencies the attempts of all hosts, as the network saw them
public record RecordedRequests(
        List<RequestAttempt> attempts,
        List<SqlTransaction> transactions,
        boolean defersWrites,
        List<DependencyTraffic> dependencies) {

    public static final RecordedRequests NONE =
            new RecordedRequests(List.of(), List.of(), false, List.of());

    public RecordedRequests {
        attempts = List.copyOf(attempts);
        transactions = List.copyOf(transactions);
        dependencies = List.copyOf(dependencies);
    }
}
