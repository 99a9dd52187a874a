package io.faultline.scenario.program;

import io.faultline.scenario.service.ServerInstallation;
import io.faultline.supervisor.file.FileTemplate;

import java.util.Optional;

/// The implementation chosen for a backing service such as PostgreSQL or Redis: the real native
/// server, or Faultline's Java substitute.
public sealed interface ServerChoice {
    /// The real server.
    ///
    /// @param sha256 the hash of the executable
    /// @param template the initial data directory
    record Real(ServerInstallation installation, String sha256, FileTemplate template)
            implements ServerChoice {}

    /// Faultline's substitute.
    ///
    /// @param reason why the real server cannot run, and the remedy; empty if the scenario asks for
    ///   the substitute
    record Substituted(Optional<String> reason) implements ServerChoice {}

    /// Finds, installs and initialises the server, unless this JVM has done so.
    ///
    /// @return empty if the program is not a service with a native server
    /// @throws IllegalArgumentException if the server cannot run and no substitute is allowed
    static Optional<ServerChoice> of(ProgramSettings program) {
        return program.service()
                .filter(it -> it.nativeServer().isPresent())
                .map(_ -> ServerChooser.choose(ServerRequest.of(program)));
    }

    /// The real server of a program, if it runs one.
    static Optional<Real> realServerOf(ProgramSettings program) {
        return of(program).filter(Real.class::isInstance).map(Real.class::cast);
    }
}
