package io.faultline.scenario.museum;

import io.faultline.model.Setting;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The description of a publicly reported production incident, read from `museum.yaml`: its
/// sources, the expectation that fails when it is simulated, and the settings that fix it.
public record Incident(
        @Setting("a short title") String title,
        @Setting("the system and the affected components") String system,
        @Setting("the system version; default: not stated") Optional<String> version,
        @Setting("when it happened or was reported; default: not stated") Optional<String> date,
        @Setting("URLs of the sources") List<String> sources,
        @Setting("a summary of the sources") String told,
        @Setting("how the scenario differs from the real incident") List<String> simplified,
        @Setting("the expectation that fails in the run") String verdict,
        @Setting(
                        "the kind of observation whose first occurrence in the chaos phase is"
                                + " explained; default: the violation of the expectation")
                Optional<String> explained,
        @Setting("the actual or proposed fix, according to the sources") String helped,
        @Setting("the fix as settings; the fixed version differs only in these")
                Map<String, String> settings,
        @Setting("the command that finds such settings; default: none known")
                Optional<Advice> advice) {

    /// The fix that `lint` or `tune` suggests when given only the failing scenario.
    public record Advice(
            @Setting("`lint`, or `tune` with its options") String command,
            @Setting("the advice that the command prints") String says,
            @Setting("the advised settings, with which the scenario passes")
                    Map<String, String> settings) {

        public Advice {
            settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
        }

        /// The command line, with the scenario inserted after the command name.
        public String commandFor(String scenario) {
            return command.replaceFirst("^(\\w+)", "$1 " + scenario);
        }
    }

    public Incident {
        sources = List.copyOf(sources);
        simplified = List.copyOf(simplified);
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
    }
}
