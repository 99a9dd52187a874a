package io.faultline.jdk;

import java.util.List;
import java.util.Optional;

/// A message to the simulator from one of Faultline's own programs: a declared client or the
/// substitute for RocksDB. Sending it takes no virtual time and is no event, so it does not change
/// the run. Unless it is [about an attempt][OfAttempt] or [tables][TablesRead], it annotates the
/// line that was just printed.
///
/// The records are in this package because programs and the simulator share only the JDK's classes.
public sealed interface GuestReport {

    /// Sends this report from a thread of a program. Outside a simulation it does nothing.
    default void send() {
        var jvm = GuestJvm.here();
        if (jvm != null) {
            jvm.outside(() -> {
                jvm.platform().report(this);
                return null;
            });
        }
    }

    /// A report on one request of a client's call.
    sealed interface OfAttempt extends GuestReport {}

    /// The progress of a declared client.
    ///
    /// @param reason why a request failed; empty for [Status#READY] and [Status#DONE]
    record ClientStatus(Status status, String reason) implements GuestReport {}

    enum Status {
        /// The service is not available yet.
        WAITING,
        /// The service rejected the first request, so waiting will not help.
        MISCONFIGURED,
        /// The service works.
        READY,
        /// A response was not understood.
        MISREAD,
        /// A final read failed.
        UNREAD,
        /// All final reads have succeeded.
        DONE
    }

    /// A declared client's call certainly had no effect.
    ///
    /// @param isOutage whether it got no connection or a server error, as opposed to a refusal that
    ///   may be correct
    record CallRefused(boolean isOutage) implements GuestReport {}

    /// The result of a check that is a query.
    ///
    /// @param rows the first ones, each as in `(id=7, state=new)`
    record QueryResult(String check, List<String> rows, boolean hasMoreRows, Optional<String> error)
            implements GuestReport {}

    /// The rows of all databases that may have changed since the last such report. A row that is
    /// both removed and added has not.
    ///
    /// @param possibleCaches the tables that stand for plain strings of Redis
    /// @param changedRedis the hosts of Redis from which some of the rows come
    /// @param routines those of all databases; empty unless they were asked for and could be read
    /// @param error why some changes may be missing until the next report
    record TablesRead(
            List<TableRow> removed,
            List<TableRow> added,
            List<Skipped> skipped,
            List<String> possibleCaches,
            List<String> changedRedis,
            Optional<List<Routine>> routines,
            Optional<String> error)
            implements GuestReport {
        /// A datagram to this port of the reader's loopback address asks for a report.
        public static final int REQUEST_PORT = 7070;

        /// A datagram with this byte asks for the routines too.
        public static final byte WITH_ROUTINES = 1;

        /// A trigger, rule, function or procedure of SQL.
        ///
        /// @param name that of its table, if it is a trigger or a rule
        /// @param source empty if the account may not read it
        public record Routine(String name, boolean isTrigger, Optional<String> source) {}

        /// A server or a table that is not read.
        ///
        /// @param unreadHost its host; empty if it is left out on purpose, like keys that expire
        public record Skipped(String name, String reason, Optional<String> unreadHost) {}
    }

    /// A program has loaded the substitute for RocksDB.
    record SubstituteStarted() implements GuestReport {}

    /// The substitute for RocksDB has refused a call that it does not support.
    record RequestUnsupported(String message) implements GuestReport {}

    /// The service acknowledges writes before it stores them: it has answered with status 202, or
    /// has not listed the first write at once.
    record WriteDeferred() implements OfAttempt {}

    /// The client has found all of its acknowledged writes intact.
    ///
    /// @param number counts the simulator's requests
    record AuditPassed(int number) implements OfAttempt {}

    /// The client has just read its list or its copy, outside the history.
    ///
    /// @param tookNanos how long ago it sent the request
    /// @param newIds those that it had not seen there before
    record WritesListed(boolean isCopy, String server, long tookNanos, List<String> newIds)
            implements OfAttempt {}

    /// @param call the number that the client gave the call
    record AttemptSent(String call, String server) implements OfAttempt {}

    /// @param isRefused whether the attempt certainly had no effect
    /// @param description a human-readable description of the request and its status or error
    record AttemptEnded(String call, boolean isRefused, String description) implements OfAttempt {}
}
