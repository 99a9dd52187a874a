package io.faultline.report.verdict;

import io.faultline.report.text.Printable;

/// The stable identifier of one check in a run's verdict, such as an invariant or a threshold, by
/// which results are matched across runs.
///
/// @param key distinguishes checks of the same kind; empty if there is only one
public record CheckId(CheckKind kind, String key) {

    /// The name in summaries and stored results, such as `never quorum-lost`.
    public String name() {
        return Printable.sanitize(kind.name(key));
    }

    /// The name beside its answer, where the stored one would mislead.
    public String label() {
        return kind == CheckKind.TOLERATES ? Printable.sanitize(key) : name();
    }
}
