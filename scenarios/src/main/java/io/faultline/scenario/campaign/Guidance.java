package io.faultline.scenario.campaign;

import io.faultline.report.text.ShellWords;
import io.faultline.scenario.guidance.EpisodeResults;
import io.faultline.scenario.guidance.Feedback;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/// The extra data that a feedback-guided search stores in a run's record: the overrides that define
/// the run, and the feedback extracted from its trace.
///
/// @param settings the `--set` overrides that turn the searched scenario into this run's
/// @param feedback empty if the run left no complete trace
/// @param episodes present for a complete run of episodes
public record Guidance(
        SequencedMap<String, String> settings,
        Optional<Feedback> feedback,
        Optional<EpisodeResults> episodes) {

    public Guidance {
        settings = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(settings));
    }

    /// Formats settings as shell-quoted `--set` arguments, each preceded by a space.
    public static String arguments(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(it -> " --set " + ShellWords.quoted(it.getKey() + "=" + it.getValue()))
                .collect(Collectors.joining());
    }
}
