package io.faultline.substitute.postgres;

import java.util.function.Predicate;

/// Thrown in the PostgreSQL substitute when a statement needs a lock that another session holds.
/// The statement is undone, and retried when that session releases its locks.
final class Blocked extends RuntimeException {

    private final transient Predicate<SqlSession> holderPredicate;

    /// @param holderPredicate recognises the sessions that may hold the lock
    Blocked(Predicate<SqlSession> holderPredicate) {
        super(null, null, false, false);
        this.holderPredicate = holderPredicate;
    }

    boolean mayBeHeldBy(SqlSession session) {
        return holderPredicate.test(session);
    }
}
