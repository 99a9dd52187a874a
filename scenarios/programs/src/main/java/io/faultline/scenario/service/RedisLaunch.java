package io.faultline.scenario.service;

import io.faultline.linux.Sockets;
import io.faultline.linux.TcpCalls;
import io.faultline.model.fault.RoleRule;
import io.faultline.model.history.RequestLog;
import io.faultline.report.program.HostLine.Origin;
import io.faultline.report.text.ShellWords;

import java.lang.reflect.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Configures and starts a real Redis or Valkey server on a simulated host. With several hosts, the
/// first is the primary, the others are replicas, and each host also runs a Sentinel.
final class RedisLaunch extends NativeServer {
    private static final String CONFIG_FILE_PATH = "/etc/redis.conf";

    /// The settings with this prefix are those of Sentinel.
    private static final String SENTINEL_PREFIX = "sentinel.";

    private static final String SENTINEL_MONITOR_SETTING = SENTINEL_PREFIX + "monitor";

    private RedisLaunch(Origin origin) {
        super(origin);
    }

    static RedisLaunch ofRedis() {
        return new RedisLaunch(
                new Origin(
                        List.of(
                                Map.entry("redis-server", "Redis"),
                                Map.entry("valkey-server", "Valkey")),
                        List.of(),
                        Optional.of("redis-server"),
                        Optional.of("redis-server")));
    }

    static RedisLaunch ofValkey() {
        return new RedisLaunch(
                new Origin(
                        List.of(Map.entry("valkey-server", "Valkey")),
                        List.of(),
                        Optional.of("valkey-server"),
                        Optional.of("valkey-server")));
    }

    @Override
    Map<String, String> defaultSettings(
            ServerInstallation installation, String host, List<String> hosts) {
        var settings =
                orderedSettings(
                        "dir", DATA_DIRECTORY, "bind", WILDCARD_ADDRESS, "protected-mode", "no");
        if (hosts.size() > 1) {
            var primary = hosts.getFirst() + " " + ServiceKind.REDIS.port();
            if (!host.equals(hosts.getFirst())) {
                settings.put("replicaof", primary);
            }
            settings.put("repl-diskless-sync-delay", "0");
            settings.put(SENTINEL_MONITOR_SETTING, primary + " " + (hosts.size() / 2 + 1));
        }
        return settings;
    }

    /// Both programs rewrite their configuration files after a failover, so these are on the disk.
    @Override
    Optional<String> joinScript(ServerInstallation installation, Member member) {
        return Optional.of(
                """
                for file in redis.conf sentinel.conf; do
                  test -s %1$s/$file || { cat /etc/$file > %1$s/new.conf; sync; mv %1$s/new.conf %1$s/$file; sync; }
                done
                %2$s %1$s/sentinel.conf --sentinel &\
                """
                        .formatted(
                                DATA_DIRECTORY, ShellWords.quoted(installation.guestExecutable())));
    }

    /// The letter after the process id is `M` in the log of a master, and `S` in that of a replica.
    @Override
    public Optional<Map.Entry<String, RoleRule>> writerRole() {
        return writerRole(
                "primary",
                "^\\d+:M .* (Ready to accept connections|MASTER MODE enabled)",
                Optional.of("^\\d+:S "));
    }

    @Override
    List<String> command(ServerInstallation installation, Map<String, String> settings) {
        return List.of(
                installation.guestExecutable(),
                settings.containsKey(SENTINEL_MONITOR_SETTING)
                        ? DATA_DIRECTORY + "/redis.conf"
                        : CONFIG_FILE_PATH);
    }

    @Override
    Map<String, String> configFiles(Map<String, String> settings, Member member) {
        var server = new StringBuilder();
        var sentinel = new StringBuilder("sentinel resolve-hostnames yes\n");
        settings.forEach((name, value) -> {
            if (name.startsWith(SENTINEL_PREFIX) && !member.isOnlyHost()) {
                sentinel.append(
                        "sentinel %s %s %s\n"
                                .formatted(
                                        name.substring(SENTINEL_PREFIX.length()),
                                        "mymaster",
                                        value));
            } else {
                server.append("%s %s\n".formatted(name, value.isEmpty() ? "\"\"" : value));
            }
        });
        // Else a Sentinel learns of the replicas after ten seconds, and cannot fail over earlier.
        for (var replica : member.allHosts().subList(1, member.allHosts().size())) {
            sentinel.append(
                    "sentinel known-replica mymaster %s %s\n"
                            .formatted(replica, ServiceKind.REDIS.port()));
        }
        return Map.of(
                CONFIG_FILE_PATH, server.toString(), "/etc/sentinel.conf", sentinel.toString());
    }

    /// A power failure can leave zeros in the unsynced tail of the append-only file, on which the
    /// server refuses to start and names this tool.
    @Override
    Optional<String> repairScript(ServerInstallation installation, Map<String, String> settings) {
        var tool =
                installation.quotedToolPath(
                        installation
                                .executable()
                                .getFileName()
                                .toString()
                                .replace("server", "check-aof"));
        return Optional.of(
                        "for file in %1$s/*/*.manifest %1$s/*.aof; do test ! -f \"$file\" || echo y | %2$s --fix \"$file\"; done"
                                .formatted(DATA_DIRECTORY, tool))
                .filter(_ -> "yes".equalsIgnoreCase(settings.get("appendonly")));
    }

    @Override
    LoginInterceptor loginInterceptor(Map<String, String> settings, Member member) {
        return Stream.of("requirepass", "user", "aclfile").anyMatch(settings::containsKey)
                ? LoginInterceptor.PASS_THROUGH
                : new RedisLogin();
    }

    @Override
    TcpCalls tapConnection(TcpCalls socket, Sockets network, RequestLog log) {
        return new RedisTap(
                socket,
                hostName(network, network.address()),
                hostName(network, socket.remoteAddress().host()),
                log::add);
    }
}
