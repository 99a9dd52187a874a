package io.faultline.scenario.program;

import io.faultline.scenario.service.Installation;
import io.faultline.supervisor.file.FileTemplate;

import java.util.Optional;

/// What runs for a service that is a native server.
public sealed interface ServerChoice {
    /// The real server.
    ///
    /// @param sha256 of its executable
    /// @param template its initial data directory
    record Real(Installation installation, String sha256, FileTemplate template)
            implements ServerChoice {}

    /// Faultline's substitute.
    ///
    /// @param obstacle why the real server cannot run, and the remedy; empty if the scenario asks
    ///   for the substitute
    record Substituted(Optional<String> obstacle) implements ServerChoice {}

    /// Finds, installs and initialises the server, unless this JVM has done so.
    ///
    /// @return empty for a program that is no native server
    /// @throws IllegalArgumentException if the server cannot run, and no substitute may
    static Optional<ServerChoice> of(ProgramSettings program) {
        return program.service()
                .filter(it -> it.nativeServer().isPresent())
                .map(_ -> ServerChooser.choose(ServerRequest.of(program)));
    }

    /// The real server of a program, if it runs one.
    static Optional<Real> real(ProgramSettings program) {
        return of(program).filter(Real.class::isInstance).map(Real.class::cast);
    }
}
