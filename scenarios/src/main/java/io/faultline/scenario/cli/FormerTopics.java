package io.faultline.scenario.cli;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Maps the `faultline help` topic names of earlier releases to their current names, so that the
/// old names keep working.
final class FormerTopics {

    private static final Map<String, String> CURRENT_NAME_BY_FORMER =
            Map.ofEntries(
                    Map.entry("laws", "built-in invariants"),
                    Map.entry("promises", "guarantees"),
                    Map.entry("happenings", "occurrences"),
                    Map.entry("span of time", "time range"),
                    Map.entry("step of a clock", "clock step"),
                    Map.entry("kind of messages", "message kind"),
                    Map.entry("interruptevery", "preemptEvery"),
                    Map.entry("programs.interruptevery", "programs.preemptEvery"),
                    Map.entry("stepstake", "stepTime"),
                    Map.entry("programs.stepstake", "programs.stepTime"));

    private static final String OBSERVATIONS_PREFIX = "observations of ";

    private FormerTopics() {}

    /// The current name of a topic, if it was renamed.
    static Optional<String> currentName(String topic) {
        var name = topic.toLowerCase(Locale.ROOT);
        if (name.startsWith(OBSERVATIONS_PREFIX) && name.endsWith("s")) {
            var subject = name.substring(OBSERVATIONS_PREFIX.length(), name.length() - 1);
            return Optional.of(subject + " observations");
        }
        return Optional.ofNullable(CURRENT_NAME_BY_FORMER.get(name));
    }
}
