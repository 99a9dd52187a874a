package io.faultline.report.diagnosis;

/// The part of a run that a diagnosis searched without finding its failure mode: all of it, a
/// limited part, or none. Worded in the check's result, so that "not found" is not overstated.
///
/// @param where a human-readable range or reason; empty for the whole run
/// @param isNowhere whether the diagnosis could not be checked at all
record DiagnosisScope(String where, boolean isNowhere) {

    /// The whole run was searched.
    static final DiagnosisScope WHOLE_RUN = new DiagnosisScope("", false);

    /// A part of the run was searched.
    ///
    /// @param where as in `from 32.000s on`
    static DiagnosisScope limitedTo(String where) {
        return new DiagnosisScope(where, false);
    }

    /// Nothing was searched, for the given reason.
    static DiagnosisScope unchecked(String why) {
        return new DiagnosisScope(why, true);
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
