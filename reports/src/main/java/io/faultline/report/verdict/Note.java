package io.faultline.report.verdict;

import io.faultline.report.text.Printable;

/// A fact about how a run was simulated, such as an ignored JVM option. It is no check, and does
/// not affect the verdict.
///
/// @param text one sentence without a full stop
public record Note(String topic, String text) {

    /// The topic of a note that a substitute has run although the scenario did not ask for one. A
    /// summary shows it first.
    public static final String FALLBACK = "fallback";

    public Note {
        topic = Printable.of(topic);
        text = Printable.of(text);
    }
}
