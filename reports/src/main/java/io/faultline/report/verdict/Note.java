package io.faultline.report.verdict;

import io.faultline.report.text.Printable;

/// An informational remark in a run's report about how the run was simulated, such as an ignored
/// JVM option. It is not a check and does not affect the verdict.
///
/// @param text one sentence without a full stop
public record Note(String topic, String text) {

    public Note {
        topic = Printable.sanitize(topic);
        text = Printable.sanitize(text);
    }
}
