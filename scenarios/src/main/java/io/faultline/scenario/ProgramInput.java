package io.faultline.scenario;

import io.faultline.scenario.program.ClassPath;
import io.faultline.scenario.program.CommandProgram;
import io.faultline.scenario.program.ImageProgram;
import io.faultline.scenario.program.OwnCode;
import io.faultline.scenario.program.PreparedServer;
import io.faultline.scenario.program.ProgramCode;
import io.faultline.scenario.program.ProgramFiles;
import io.faultline.scenario.program.ProgramLaunch;
import io.faultline.scenario.service.ServerSettings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A user-supplied file or directory that the runs of a scenario depend on, such as a jar, a source
/// file or a server executable.
///
/// @param role how the scenario uses it, such as "classes" or "sources"
/// @param path an absolute path
public record ProgramInput(String role, Path path) {

    public ProgramInput {
        path = path.toAbsolutePath().normalize();
    }

    /// Lists the inputs of a scenario's programs, and the custom classes visible to this thread.
    public static Stream<ProgramInput> of(Scenario scenario) {
        return Stream.concat(
                ofClassPath(OwnCode.places().stream().map(Path::of).toList()),
                scenario.system().inputs());
    }

    static Stream<ProgramInput> ofPrograms(Programs programs) {
        return programs.code().stream()
                .flatMap(code -> ofProgram(code, programs.launchSpec(code.name())));
    }

    private static Stream<ProgramInput> ofProgram(ProgramCode code, ProgramLaunch launch) {
        return Stream.of(
                        PreparedServer.of(code.settings())
                                .map(it -> ofServer(code, it))
                                .orElseGet(
                                        () -> code.allVersions().flatMap(ProgramInput::ofVersion)),
                        code.settings().files().flatMap(ProgramFiles::folder).stream()
                                .map(Path::of)
                                .map(it -> new ProgramInput("files of " + code.name(), it)),
                        launch.agentFiles().map(it -> new ProgramInput("classes", it)))
                .flatMap(inputs -> inputs);
    }

    private static Stream<ProgramInput> ofServer(ProgramCode code, PreparedServer server) {
        return Stream.concat(
                        Stream.of(server.installation().executable()),
                        code
                                .settings()
                                .server()
                                .flatMap(ServerSettings::init)
                                .map(Path::of)
                                .stream())
                .map(file -> new ProgramInput("server of " + code.name(), file));
    }

    private static Stream<ProgramInput> ofVersion(ProgramCode code) {
        if (code.settings().isCommandOrImage()) {
            var role = code.name() + code.version().map(" in version %s"::formatted).orElse("");
            var files =
                    code.settings().image().isPresent()
                            ? new ImageProgram(code.settings()).mountedFiles()
                            : new CommandProgram(code.settings()).inputPaths();
            return files.map(it ->
                    new ProgramInput(
                            Files.isDirectory(it) ? role + "/" + it.getFileName() : role, it));
        }
        var places = code.givenClassPathEntries();
        var suffix = code.version().map(" of version %s"::formatted).orElse("");
        return Stream.of(
                        code.sourceFiles().map(file -> new ProgramInput("sources", file)),
                        ofClassPath(places),
                        ProgramLaunch.jarsBesideLaunchers(places)
                                .map(jar -> new ProgramInput("classes", jar)))
                .flatMap(inputs -> inputs)
                .map(input -> new ProgramInput(input.role() + suffix, input.path()));
    }

    private static Stream<ProgramInput> ofClassPath(List<Path> places) {
        return new ClassPath(places)
                .entriesIncludingManifestPaths().stream()
                        .map(it -> new ProgramInput("classes", it));
    }
}
