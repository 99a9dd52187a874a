package io.faultline.scenario.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Configures and starts a real standalone MongoDB server (`mongod`) on a simulated host.
final class MongoDbLaunch extends NativeServer {
    MongoDbLaunch() {
        super(
                new Origin(
                        List.of(Map.entry("mongod", "MongoDB")),
                        List.of(),
                        Optional.of("mongodb"),
                        Optional.empty()));
    }

    @Override
    Map<String, String> defaults(ServerInstallation installation, String host, List<String> hosts) {
        return ordered(
                "dbpath",
                DATA,
                "bind_ip",
                ALL_ADDRESSES,
                "nounixsocket",
                "true",
                "quiet",
                "true",
                "wiredTigerCacheSizeGB",
                "0.25",
                "wiredTigerEngineConfigString",
                "log=(file_max=1MB,prealloc=false)",
                "setParameter.diagnosticDataCollectionEnabled",
                "false");
    }

    /// An option without a value is `true` or `false`.
    @Override
    List<String> command(ServerInstallation installation, Map<String, String> settings) {
        var words = new ArrayList<>(List.of(installation.executable().toString()));
        settings.forEach((name, value) -> {
            if (name.contains(".")) {
                words.add("--" + name.replaceFirst("\\.", "=") + "=" + value);
            } else if (!value.equals("false")) {
                words.add("--" + name + (value.equals("true") ? "" : "=" + value));
            }
        });
        return words;
    }
}
