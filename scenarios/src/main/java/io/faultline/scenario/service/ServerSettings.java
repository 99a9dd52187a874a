package io.faultline.scenario.service;

import io.faultline.model.Setting;
import io.faultline.scenario.format.Literal;

import java.util.Optional;
import java.util.stream.Stream;

/// The `server` setting of a backing service in a scenario: which build of the native server (such
/// as PostgreSQL) to run, its initial SQL script, and whether a substitute may run instead.
public record ServerSettings(
        @Setting(
                        "the server's executable, or the directory of its installation; default:"
                                + " the one that is installed on this machine, or else one from"
                                + " conda-forge")
                Optional<String> path,
        @Setting("the version or its beginning, as in 17 or 8.0; default: any")
                Optional<Literal> version,
        @Setting(
                        "a file of SQL statements that have run before the first start, for"
                                + " postgres and mariadb; default: none")
                Optional<String> init,
        @Setting(
                        "whether the roles that are created for clients are superusers, for"
                            + " postgres; an ordinary role owns its database, may read and write"
                            + " all tables, and is subject to row-level security; default: true")
                Optional<Boolean> superuser,
        @Setting(
                        value =
                                "when postgres or redis runs as Faultline's substitute: as a"
                                        + " fallback where the real server cannot run, never, or"
                                        + " always",
                        byDefault = "fallback")
                SubstituteUse substitute) {
    public static final ServerSettings DEFAULT =
            new ServerSettings(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    SubstituteUse.FALLBACK);

    /// When Faultline's substitute runs instead of the real server.
    public enum SubstituteUse {
        FALLBACK,
        NEVER,
        ALWAYS
    }

    public ServerSettings {
        if (substitute == SubstituteUse.ALWAYS
                && Stream.of(path, version, init, superuser).anyMatch(Optional::isPresent)) {
            throw new IllegalArgumentException(
                    "a substitute has no path, version, init or superuser; remove them, or remove"
                            + " 'substitute: always'");
        }
        if (version.filter(it -> !it.text().matches("\\d+(\\.\\d+)*")).isPresent()) {
            throw new IllegalArgumentException(
                    "version must be numbers separated by dots, as in 17 or 8.0; got '%s'"
                            .formatted(version.get().text()));
        }
    }

    /// Whether the settings ask for nothing that only the real server has.
    public boolean allowSubstitute() {
        return substitute != SubstituteUse.NEVER
                && Stream.of(path, version, init, superuser).allMatch(Optional::isEmpty);
    }
}
