package io.faultline.model.workload;

import java.util.Optional;

/// The token bucket that enforces a [RetryBudget]: each request adds a fraction of a token and each
/// retry takes a whole one. The bucket starts full.
final class RetryTokenBucket {

    /// One token, in fixed point, so that ten tenths add up to exactly one.
    private static final long ONE = 1_000_000;

    private final boolean isLimited;
    private final long share;
    private final long most;
    private long saved;

    RetryTokenBucket(Optional<RetryBudget> budget) {
        this.isLimited = budget.isPresent();
        this.share = budget.map(b -> Math.round(b.share().value() * ONE)).orElse(0L);
        this.most = budget.map(b -> b.saved() * ONE).orElse(0L);
        this.saved = most;
    }

    /// Credits one new request.
    void earn() {
        saved = Math.min(most, saved + share);
    }

    /// Takes the token for one retry, if there is one.
    boolean spend() {
        if (isLimited && saved < ONE) {
            return false;
        }
        saved -= isLimited ? ONE : 0;
        return true;
    }
}
