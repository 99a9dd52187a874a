package io.faultline.scenario.campaign;

import io.faultline.report.text.ShellWords;
import io.faultline.scenario.guidance.Feedback;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/// The part of a run's record that only a guided search has.
///
/// @param settings turn the searched scenario into that of the run, as `--set` takes them
/// @param feedback empty if the run left no complete trace
public record Guidance(SequencedMap<String, String> settings, Optional<Feedback> feedback) {

    public Guidance {
        settings = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(settings));
    }

    /// Settings as arguments of a command, each after a space.
    public static String arguments(SequencedMap<String, String> settings) {
        return settings.entrySet().stream()
                .map(it -> " --set " + ShellWords.quoted(it.getKey() + "=" + it.getValue()))
                .collect(Collectors.joining());
    }
}
