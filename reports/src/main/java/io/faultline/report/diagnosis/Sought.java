package io.faultline.report.diagnosis;

/// The part of a run that a diagnosis searched without finding its failure mode: all of it, a
/// limited part, or none. Worded in the check's result, so that "not found" is not overstated.
///
/// @param where a human-readable range or reason; empty for the whole run
/// @param isNowhere whether the diagnosis could not be checked at all
record Sought(String where, boolean isNowhere) {

    /// The whole run was searched.
    static final Sought EVERYWHERE = new Sought("", false);

    /// A part of the run was searched.
    ///
    /// @param where as in `from 32.000s on`
    static Sought only(String where) {
        return new Sought(where, false);
    }

    /// Nothing was searched, for the given reason.
    static Sought nowhere(String why) {
        return new Sought(why, true);
    }

    /// The text of the check's result, as in `not found; checked from 32.000s on`.
    @Override
    public String toString() {
        if (isNowhere) {
            return "not checked because " + where;
        }
        return where.isEmpty() ? "not found" : "not found; checked " + where;
    }
}
