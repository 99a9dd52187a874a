package io.faultline.report.verdict;

import io.faultline.report.text.Printable;

/// A fact about how a run was simulated, such as an ignored JVM option. It is no check, and does
/// not affect the verdict.
///
/// @param text one sentence without a full stop
public record Note(String topic, String text) {

    public Note {
        topic = Printable.of(topic);
        text = Printable.of(text);
    }
}
