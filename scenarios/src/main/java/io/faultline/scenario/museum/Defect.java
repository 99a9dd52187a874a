package io.faultline.scenario.museum;

import io.faultline.model.Setting;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A known defect of a released program, which a search finds in the program itself.
public record Defect(
        @Setting("the defect in a few words") String title,
        @Setting("the program, and how many of it run") String system,
        @Setting("the release that has the defect") String release,
        @Setting("when it was reported; if left out, it was not") Optional<String> date,
        @Setting("where it is told") List<String> sources,
        @Setting("what is told there") String told,
        @Setting("the scenario, a file in docs/examples/applications") String scenario,
        @Setting("the expectation that fails in the run") String verdict,
        @Setting("what a search of the scenario found") Found found,
        @Setting("the faults that it takes, as they stand in a scenario") String faults,
        @Setting("what explain says of a run with them") String explained,
        @Setting("what makes it rare, or how to find it nevertheless") String rare,
        @Setting("what helps") String helped,
        @Setting("that as settings, with which no seed of the search fails")
                Map<String, String> settings) {

    private static final String FOLDER = "docs/examples/applications/";

    /// Measured results of a search.
    public record Found(
            @Setting("its seeds, as in 1..40") String seeds,
            @Setting("how many of them fail") int failing,
            @Setting("the first of these") long first,
            @Setting("how long it took until then, on two cores") String after) {}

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
