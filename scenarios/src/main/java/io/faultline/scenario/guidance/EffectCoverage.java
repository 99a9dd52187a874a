package io.faultline.scenario.guidance;

import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How far the runs of a search have compared the effects of tests.
///
/// @param episodes how many took effect
/// @param compared in how many of them a step was compared
/// @param gaps what was left out, and why

public record EffectCoverage(int episodes, int compared, List<String> gaps) {
    private static final int MAX_GAPS = 16;

    public EffectCoverage plus(EffectCoverage other) {
        return new EffectCoverage(
                episodes + other.episodes,
                compared + other.compared,
                Stream.concat(gaps.stream(), other.gaps.stream())
                        .distinct()
                        .limit(MAX_GAPS + 1) // The last one shows that there are more.
                        .toList());
    }

    public String describe() {
        return Stream.concat(
                        Stream.of(
                                "compared in %s of %s"
                                        .formatted(compared, Quantity.count(episodes, "episode"))),
                        gaps.stream().limit(MAX_GAPS))
                .map(Printable::sanitize)
                .collect(
                        Collectors.joining(
                                "; ", "", gaps.size() > MAX_GAPS ? "; more was left out" : ""));
    }
}
