package io.faultline.scenario.service;

import io.faultline.scenario.log.HostLine.Origin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Redis or Valkey.
final class RedisLaunch extends NativeServer {
    private static final String CONFIGURATION = "/etc/redis.conf";

    RedisLaunch() {
        super(
                new Origin(
                        List.of(
                                Map.entry("redis-server", "Redis"),
                                Map.entry("valkey-server", "Valkey")),
                        List.of(),
                        Optional.of("redis-server"),
                        Optional.of("redis-server")));
    }

    @Override
    Map<String, String> defaults(Installation installation, String host, List<String> hosts) {
        return ordered("dir", DATA, "bind", ALL_ADDRESSES, "protected-mode", "no");
    }

    @Override
    List<String> command(Installation installation, Map<String, String> settings) {
        return List.of(installation.executable().toString(), CONFIGURATION);
    }

    @Override
    Map<String, String> files(Map<String, String> settings) {
        var text = new StringBuilder();
        settings.forEach((name, value) ->
                text.append(name)
                        .append(' ')
                        .append(value.isEmpty() ? "\"\"" : value)
                        .append('\n'));
        return Map.of(CONFIGURATION, text.toString());
    }

    /// A power failure can leave zeros in the unsynced tail of the append-only file, on which the
    /// server refuses to start and names this tool.
    @Override
    Optional<String> repair(Installation installation, Map<String, String> settings) {
        var tool =
                installation.tool(
                        installation
                                .executable()
                                .getFileName()
                                .toString()
                                .replace("server", "check-aof"));
        return Optional.of(
                        "for file in %1$s/*/*.manifest %1$s/*.aof; do test ! -f \"$file\" || echo y | %2$s --fix \"$file\"; done"
                                .formatted(DATA, tool))
                .filter(_ -> "yes".equalsIgnoreCase(settings.get("appendonly")));
    }

    @Override
    Login login(Map<String, String> settings) {
        return Stream.of("requirepass", "user", "aclfile").anyMatch(settings::containsKey)
                ? Login.UNCHANGED
                : new RedisLogin();
    }
}
