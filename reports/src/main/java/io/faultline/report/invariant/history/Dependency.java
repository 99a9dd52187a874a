package io.faultline.report.invariant.history;

/// An edge of the transaction dependency graph (ww, wr, rw or real time): one transaction must
/// precede another. Each end is the position of a transaction, or a junction of a [Digraph], which
/// is numbered after the transactions.
///
/// @param key the list that shows it; empty for real time
/// @param item the append that shows it; empty for real time, and on the way into a junction
record Dependency(Relation relation, int from, int to, String key, String item) {

    /// Why one transaction must precede another.
    enum Relation {
        /// The second appended after the first.
        WW,
        /// The second read an append of the first.
        WR,
        /// The first did not see an append of the second.
        RW,
        /// The first returned before the second was invoked.
        REAL_TIME,
        /// No read shows that the second appended after the first, but snapshot isolation allows no
        /// other order.
        IMPLIED_WW
    }

    boolean is(Relation kind) {
        return relation == kind;
    }

    /// This dependency on a junction, continued by one that leaves the junction.
    Dependency followedBy(Dependency next) {
        return new Dependency(relation, from, next.to, next.key, next.item);
    }

    String describe(String first, String second) {
        return switch (relation) {
            case WW ->
                    "%s appended %s to %s after %s's append (ww)"
                            .formatted(second, item, key, first);
            case WR -> "%s read %s's append of %s to %s (wr)".formatted(second, first, item, key);
            case RW ->
                    "%s did not see %s's append of %s to %s (rw)"
                            .formatted(first, second, item, key);
            case REAL_TIME -> "%s returned before %s was invoked (rt)".formatted(first, second);
            case IMPLIED_WW ->
                    "%s's snapshot lacks %s, whose append of %s to %s must thus follow %s's (ww)"
                            .formatted(first, second, item, key, first);
        };
    }
}
