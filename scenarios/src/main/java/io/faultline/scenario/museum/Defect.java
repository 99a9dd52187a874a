package io.faultline.scenario.museum;

import io.faultline.model.Setting;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A known defect of a released program, which a search finds in the program itself.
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

    private static final String FOLDER = "docs/examples/applications/";

    public Defect {
        sources = List.copyOf(sources);
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
    }

    /// Where its scenario is, from the root of the project.
    public String file() {
        return FOLDER + scenario;
    }

    /// The settings that help, as options of a command.
    String options() {
        var options = new StringBuilder();
        settings.forEach(
                (key, value) -> options.append(" --set ").append(key).append('=').append(value));
        return options.toString();
    }
}
