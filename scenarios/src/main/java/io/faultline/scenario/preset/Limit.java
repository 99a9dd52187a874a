package io.faultline.scenario.preset;

import io.faultline.model.Setting;

import java.util.Optional;

/// The range that a real system accepts or recommends for one of its settings. A bound is the
/// expression of a [Formula], such as `5 * heartbeat-interval`, and is itself within the range.
public record Limit(
        @Setting("the parameter that is limited") String setting,
        @Setting("its minimum; default: none") Optional<String> least,
        @Setting("its maximum; default: none") Optional<String> most,
        @Setting("what the system does with any other value") Reaction otherwise,
        @Setting("the file that checks or recommends the range") String source) {

    /// What a system does with a value beyond a limit. All but the last are start-up checks.
    public enum Reaction {
        EXITS("does not start"),
        REJECTS("rejects the configuration"),
        ADJUSTS("overrides the configuration"),
        ADVISES("advises against the configuration");

        private final String wording;

        Reaction(String wording) {
            this.wording = wording;
        }

        /// The words that follow the name of the system.
        public String wording() {
            return wording;
        }
    }
}
