package io.faultline.substitute.postgres;

import java.util.ArrayList;
import java.util.List;

/// Implements exclusive advisory locks (`pg_advisory_lock` and its variants) in the PostgreSQL
/// substitute, at session or transaction level. A session may hold the same lock several times.
final class AdvisoryLocks {

    private record Held(SqlSession session, List<Long> key, boolean endsWithTransaction) {}

    private final List<Held> heldLocks = new ArrayList<>();

    boolean tryAcquire(SqlSession session, List<Long> key, boolean endsWithTransaction) {
        if (endsWithTransaction && session.transaction().hasSavepoints()) {
            throw SqlError.unsupported("transaction-level advisory locks after a savepoint");
        }
        return heldLocks.stream().noneMatch(it -> it.key.equals(key) && it.session != session)
                && heldLocks.add(new Held(session, key, endsWithTransaction));
    }

    void acquire(SqlSession session, List<Long> key, boolean endsWithTransaction) {
        if (!tryAcquire(session, key, endsWithTransaction)) {
            throw new Blocked(other ->
                    heldLocks.stream().anyMatch(it -> it.key.equals(key) && it.session == other));
        }
    }

    boolean release(SqlSession session, List<Long> key) {
        return heldLocks.remove(new Held(session, key, false));
    }

    void releaseAll(SqlSession session, boolean endsWithTransaction) {
        heldLocks.removeIf(
                it -> it.session == session && it.endsWithTransaction == endsWithTransaction);
    }
}
