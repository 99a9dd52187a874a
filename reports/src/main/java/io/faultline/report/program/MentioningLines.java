package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.program.LogLine.Source;
import io.faultline.report.text.LogTemplate;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Collects the log lines that mention a value involved in a violation, such as a lost id. Clients
/// tend to repeat a failure once it is detected, so later similar lines of a host are only counted.
final class MentioningLines {

    private static final int MAX_SHOWN_LINES = 50;

    private final Mentions mentions;
    private final SimTime detectionTime;
    private final NearestInTime<Line> nearestLines;
    private final Set<List<String>> seen = new HashSet<>(); // looked up, never iterated
    private int repeatCount;

    MentioningLines(Mentions mentions, SimTime focus, SimTime detectionTime) {
        this.mentions = mentions;
        this.detectionTime = detectionTime;
        nearestLines = new NearestInTime<>(focus, MAX_SHOWN_LINES);
    }

    void addIfMentioning(LogLine line) {
        if (line.source() != Source.EVENT) {
            mentions.firstValueIn(line.text())
                    .ifPresent(value ->
                            add(line.excerptAround(Mentions.indexOfWord(line.text(), value, 0))));
        }
    }

    private void add(Line line) {
        if (line.time().isBefore(detectionTime)
                || seen.size() < MAX_SHOWN_LINES
                        && seen.add(List.of(line.host(), LogTemplate.of(line.text())))) {
            nearestLines.add(line.time(), line);
        } else {
            repeatCount++;
        }
    }

    Lines lines() {
        return new Lines(
                nearestLines.inInsertionOrder(), nearestLines.omittedCount() + repeatCount);
    }
}
