package io.faultline.scenario.judge;

import io.faultline.scenario.Programs;
import io.faultline.scenario.program.PreparedServer;
import io.faultline.scenario.service.ServerSettings;
import io.faultline.scenario.service.ServiceKind;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The server that a backing service runs, as summaries name it.
///
/// @param sha256 the hash of the executable of a native server
public record ServerVersion(
        String program, String product, String version, Optional<String> sha256) {
    static List<ServerVersion> allIn(Programs programs) {
        var servers = new ArrayList<ServerVersion>();
        for (var name : programs.programs().keySet()) {
            var settings = programs.resolvedSettings(name);
            var prepared = PreparedServer.of(settings);
            if (prepared.isPresent()) {
                var build = prepared.get().installation();
                servers.add(
                        new ServerVersion(
                                name,
                                build.product(),
                                build.version(),
                                Optional.of(prepared.get().sha256())));
            } else if (settings.service().isPresent()) {
                var service = settings.service().get();
                var release = service.javaRelease(settings.server().orElse(ServerSettings.DEFAULT));
                servers.add(
                        new ServerVersion(
                                name,
                                service == ServiceKind.KAFKA ? "Kafka" : "ZooKeeper",
                                release,
                                Optional.empty()));
            }
        }
        return servers;
    }

    public String describe() {
        return "%s is %s %s%s"
                .formatted(
                        program,
                        product,
                        version,
                        sha256.map(" (SHA-256 %s)"::formatted).orElse(""));
    }
}
