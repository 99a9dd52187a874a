package io.faultline.scenario.compose;

import io.faultline.model.Setting;
import io.faultline.model.Shorthand;
import io.faultline.scenario.format.OneOrMore;

import java.util.List;

/// The `compose` key of a scenario. [ComposePrograms] replaces it with programs.
@Shorthand("files")
public record ComposeSettings(
        @OneOrMore
                @Setting(
                        "a Compose file, to which its override file is added as by docker compose;"
                                + " or a list of files, which are merged as with -f")
                List<String> files,
        @OneOrMore @Setting("the active profiles; default: those in COMPOSE_PROFILES")
                List<String> profiles,
        @OneOrMore
                @Setting(
                        "the services, and the keys of services, to leave out, as in [adminer,"
                                + " web.cap_add]")
                List<String> exclude) {

    public ComposeSettings {
        files = List.copyOf(files);
        profiles = List.copyOf(profiles);
        exclude = List.copyOf(exclude);
        if (files.isEmpty()) {
            throw new IllegalArgumentException(
                    "compose must name a file, as in compose: compose.yaml");
        }
    }
}
