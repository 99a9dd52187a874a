package io.faultline.scenario.preset;

import io.faultline.model.Protocol;
import io.faultline.model.Setting;
import io.faultline.model.member.MemberSettings;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a real system does about failures by default, as far as this model can say it.
public record Preset(
        @Setting("the system, and what of it") String about,
        @Setting("the version whose defaults these are") String version,
        @Setting("where they are documented") List<String> sources,
        @Setting(
                        "how long it takes at most until a failure is noticed; if left out,"
                                + " chance sets no limit")
                Optional<Duration> noticed,
        @Setting("how its documentation puts that") String documented,
        @Setting("what decides how long that takes") List<Fact> decides,
        @Setting("what else the system does about failures, and this model cannot say")
                List<String> missing,
        @Setting(
                        "the settings of the system from which those of the model follow, as they"
                                + " are called in its own files")
                Map<String, Parameter> parameters,
        @Setting("the settings") Protocol protocol,
        @Setting(
                        "what members do about clients, in a scenario with a workload; if left out,"
                                + " what protocol says")
                Optional<MemberSettings> withClients) {

    /// Something that the system does.
    public record Fact(
            @Setting("what that is") String what,
            @Setting("the lines of the source that do it") List<String> lines) {}

    /// What is missing, as one sentence; nothing if nothing is.
    Optional<String> remark(String name) {
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "preset '%s' is not all that the system does; it leaves out %s"
                                .formatted(name, String.join("; ", missing)));
    }
}
