package io.faultline.report.diagnosis;

/// Where in a run something was looked for, and not found.
///
/// @param where for people; empty if everywhere
/// @param isNowhere whether it could not be looked for at all, so that nothing is known of it
record Sought(String where, boolean isNowhere) {

    /// In the whole run.
    static final Sought EVERYWHERE = new Sought("", false);

    /// In a part of the run.
    ///
    /// @param where as in `from 32.000s on`
    static Sought only(String where) {
        return new Sought(where, false);
    }

    /// In no part of it.
    static Sought nowhere(String why) {
        return new Sought(why, true);
    }

    /// The finding of a judgement, as in `it was not found from 32.000s on`.
    @Override
    public String toString() {
        if (isNowhere) {
            return "not checked because " + where;
        }
        return where.isEmpty() ? "not found" : "not found; checked " + where;
    }
}
