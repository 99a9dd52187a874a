package io.faultline.scenario.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Writes the starter directory of `faultline init --program` from bundled resources: an example
/// Java server, a client, and a scenario that tests them.
final class StarterProgram {

    private static final String SCENARIO_FILE = "my-service.yaml";

    private static final List<String> FILES = List.of("Server.java", "Client.java", SCENARIO_FILE);

    private StarterProgram() {}

    /// Creates the directory, which must not exist yet.
    ///
    /// @return the path of the scenario file
    static Path write(Path folder) throws IOException {
        Files.createDirectories(folder.toAbsolutePath().getParent());
        Files.createDirectory(folder);
        for (var name : FILES) {
            try (var in = StarterProgram.class.getResourceAsStream("/program/" + name)) {
                Files.copy(in, folder.resolve(name));
            }
        }
        return folder.resolve(SCENARIO_FILE);
    }
}
