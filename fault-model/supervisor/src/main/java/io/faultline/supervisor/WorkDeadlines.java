package io.faultline.supervisor;

import java.util.List;
import java.util.Locale;

/// Chooses the [WorkDeadline] of each request that a host reads.
final class WorkDeadlines {

    private final Kernel kernel;
    private boolean hasReadStatement;
    private boolean usesStatementTimeout;

    WorkDeadlines(Kernel kernel) {
        this.kernel = kernel;
    }

    /// @param requests the beginning of each request that the thread has just read
    WorkDeadline of(GuestThread thread, List<String> requests) {
        var process = thread.process;
        if (process.threads.size() > 1) {
            return WorkDeadline.NONE;
        }
        if (process.programName().equals("postgres")) {
            return ofStatements(thread, requests);
        }
        return thread.work.isOwed()
                        && kernel.signalDelivery().hasHandler(thread, SignalDelivery.SIGALRM)
                ? new AlarmDeadline(thread)
                : WorkDeadline.NONE;
    }

    /// A statement that turns out to have no timeout has run before its work. So a timeout is
    /// expected only of the first statement, and on a server that is known to use one.
    private WorkDeadline ofStatements(GuestThread thread, List<String> statements) {
        usesStatementTimeout |=
                statements.stream()
                        .anyMatch(it -> it.toLowerCase(Locale.ROOT).contains("statement_timeout"));
        boolean expectsTimeout = usesStatementTimeout || !hasReadStatement;
        hasReadStatement = true;
        return new StatementDeadline(
                kernel, thread, expectsTimeout, () -> usesStatementTimeout = true);
    }
}
