package io.faultline.scenario.museum;

import io.faultline.model.Setting;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A known bug in a released application that a seed search reproduces with the unmodified
/// application. An entry of `museum.yaml`, rendered as documentation by [DefectPage].
public record Defect(
        @Setting("a short title") String title,
        @Setting("the application and its number of instances") String system,
        @Setting("the release that has the defect") String release,
        @Setting("when it was reported; default: not reported") Optional<String> date,
        @Setting("URLs of the sources") List<String> sources,
        @Setting("a summary of the sources") String told,
        @Setting("the scenario, a file in docs/examples/applications") String scenario,
        @Setting("the expectation that fails in the run") String verdict,
        @Setting("a seed that shows the defect") long seed,
        @Setting("the required faults, in scenario syntax") String faults,
        @Setting("the output of explain for a run with these faults") String explained,
        @Setting("why the defect is rare, or how to trigger it") String rare,
        @Setting("the fix") String helped,
        @Setting("the fix as settings, with which that seed passes") Map<String, String> settings) {

    private static final String DIRECTORY = "docs/examples/applications/";

    public Defect {
        sources = List.copyOf(sources);
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
    }

    /// The path of the scenario file, relative to the repository root.
    public String file() {
        return DIRECTORY + scenario;
    }

    /// The settings that fix the defect, as `--set` options.
    String fixOptions() {
        var options = new StringBuilder();
        settings.forEach(
                (key, value) -> options.append(" --set ").append(key).append('=').append(value));
        return options.toString();
    }
}
