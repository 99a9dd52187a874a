package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.program.LogLine.Source;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Collects the log lines that mention a value involved in a violation, such as a lost id. Clients
/// tend to repeat a failure once it is detected, so later similar lines of a host are only counted.
final class MentioningLines {

    private static final int SHOWN = 50;

    private final Mentions mentions;
    private final SimTime detection;
    private final NearestInTime<Line> kept;
    private final Set<List<String>> seen = new HashSet<>(); // looked up, never iterated
    private int repeated;

    MentioningLines(Mentions mentions, SimTime focus, SimTime detection) {
        this.mentions = mentions;
        this.detection = detection;
        kept = new NearestInTime<>(focus, SHOWN);
    }

    void read(LogLine line) {
        if (line.source() != Source.EVENT) {
            mentions.valueIn(line.text())
                    .ifPresent(value -> add(line.excerpt(Mentions.find(line.text(), value, 0))));
        }
    }

    private void add(Line line) {
        if (line.time().isBefore(detection)
                || seen.size() < SHOWN
                        && seen.add(List.of(line.host(), LogTemplate.of(line.text())))) {
            kept.add(line.time(), line);
        } else {
            repeated++;
        }
    }

    Lines lines() {
        return new Lines(kept.inOrder(), kept.omitted() + repeated);
    }
}
