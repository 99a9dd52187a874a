package io.faultline.scenario.program;

import io.faultline.scenario.format.UnicodeText;
import io.faultline.scenario.service.NativeServer;
import io.faultline.scenario.service.ServerSettings;
import io.faultline.scenario.service.ServiceKind;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The settings of a backing service that determine which server runs and with which initial data.
/// The key under which [ServerChooser] caches its choice.
///
/// @param configOverrides the user's server settings
/// @param initScript the text of the file that `init` names
record ServerRequest(
        ServiceKind service,
        ServerSettings settings,
        Map<String, String> configOverrides,
        Optional<String> initScript,
        boolean isReplicated) {
    static ServerRequest of(ProgramSettings program) {
        var service = program.service().orElseThrow();
        var settings = program.server().orElse(ServerSettings.DEFAULT);
        var overrides = new LinkedHashMap<String, String>();
        program.properties()
                .forEach((key, value) -> {
                    if (!(service.hasSubstitute() && isSystemProperty(key))) {
                        overrides.put(key, value.text());
                    }
                });
        return new ServerRequest(
                service,
                settings,
                overrides,
                settings.init().map(ServerRequest::readTextFile),
                program.replicas().orElse(1) > 1);
    }

    /// Scenarios can hold such properties for the substitutes, which are Java programs.
    private static boolean isSystemProperty(String key) {
        return Stream.of("org.", "java.", "jdk.", "user.", "file.", "h2.")
                .anyMatch(key::startsWith);
    }

    private static String readTextFile(String file) {
        try {
            return UnicodeText.decode(Files.readAllBytes(Path.of(file)));
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(
                    file + " is not valid UTF-8; save it in that encoding", e);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    file + " cannot be read; 'init' must name a file of SQL statements", e);
        }
    }

    NativeServer server() {
        return service.nativeServer().orElseThrow();
    }

    /// A substitute would ignore the server settings, and cannot replicate.
    boolean allowsSubstitute() {
        return service.hasSubstitute()
                && settings.allowSubstitute()
                && configOverrides.isEmpty()
                && !isReplicated;
    }
}
