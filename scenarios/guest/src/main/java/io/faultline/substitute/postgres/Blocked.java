package io.faultline.substitute.postgres;

import java.util.function.Predicate;

/// Thrown in the PostgreSQL substitute when a statement needs a lock that another session holds.
/// The statement is undone, and retried when that session releases its locks.
final class Blocked extends RuntimeException {

    private final transient Predicate<SqlSession> holder;

    /// @param holder recognises the sessions that may hold the lock
    Blocked(Predicate<SqlSession> holder) {
        super(null, null, false, false);
        this.holder = holder;
    }

    boolean mayBeHeldBy(SqlSession session) {
        return holder.test(session);
    }
}
