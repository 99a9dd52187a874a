package io.faultline.scenario.preset;

import io.faultline.scenario.format.Names;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.preset.config.ConfigEntry;
import io.faultline.scenario.preset.config.ConfigException;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Selects the settings of one master from a Redis `sentinel.conf`. A Sentinel may monitor several
/// masters, each with separate settings, but a scenario models only one.
final class SentinelMasters {
    static final String PRESET_NAME = "redis-sentinel";

    private static final Set<String> PER_MASTER_KEYS =
            Set.of("sentinel.monitor", "sentinel.down-after-milliseconds");

    private SentinelMasters() {}

    /// Filters out the entries that belong to other masters.
    ///
    /// @param master the master that the scenario names; required if the masters' settings differ
    /// @param named where the scenario names the file
    static List<ConfigEntry> filterByMaster(
            List<ConfigEntry> entries, Optional<Scalar> master, Place named) {
        var masters = new LinkedHashMap<String, Map<String, String>>();
        entries.stream()
                .filter(SentinelMasters::isPerMasterSetting)
                .forEach(entry ->
                        masters.computeIfAbsent(entry.scope(), _ -> new TreeMap<>())
                                .put(entry.key(), entry.value()));
        if (master.isPresent() && !masters.containsKey(master.get().text())) {
            var name = master.get().text();
            throw new ConfigException(
                    master.get().place(),
                    "the file has no master '%s'%s"
                            .formatted(name, Names.known(name, masters.keySet())));
        } else if (master.isEmpty() && masters.values().stream().distinct().count() > 1) {
            throw new ConfigException(
                    named,
                    "the file has masters with different settings: %s; choose one next to 'file', as in 'master: %s'"
                            .formatted(
                                    String.join(", ", masters.keySet()),
                                    masters.firstEntry().getKey()));
        }
        var chosen =
                master.map(Scalar::text).or(() -> masters.keySet().stream().findFirst()).orElse("");
        return entries.stream()
                .filter(entry -> !isPerMasterSetting(entry) || entry.scope().equals(chosen))
                .toList();
    }

    private static boolean isPerMasterSetting(ConfigEntry entry) {
        return PER_MASTER_KEYS.contains(entry.key()) && !entry.value().isEmpty();
    }
}
