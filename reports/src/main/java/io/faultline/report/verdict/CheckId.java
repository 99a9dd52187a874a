package io.faultline.report.verdict;

import io.faultline.report.text.Printable;

/// Identifies a check across runs.
///
/// @param key tells checks of one kind apart; empty if there is only one
public record CheckId(CheckKind kind, String key) {

    /// The name in summaries and stored results, such as `never quorum-lost`.
    public String name() {
        return Printable.of(kind.name(key));
    }
}
