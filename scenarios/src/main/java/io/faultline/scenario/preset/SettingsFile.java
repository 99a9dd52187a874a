package io.faultline.scenario.preset;

import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.preset.config.ConfigEntry;
import io.faultline.scenario.preset.config.ConfigException;
import io.faultline.scenario.preset.config.ConfigFile;
import io.faultline.scenario.preset.config.ConfigFormat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Extracts the parameters of a preset from a configuration file of the real system, such as
/// `zoo.cfg`. Matches the file's keys against the system's [ConfigFileLayout], rejects conflicting
/// or unreadable values, and notes for the user which values were read, ignored or left at their
/// defaults.
final class SettingsFile {
    private static final int MAX_IGNORED_LISTED = 3;

    private final Request request;
    private final ConfigFileLayout layout;
    private final List<ConfigEntry> entries;
    private final boolean isRecognisedLayout;
    private final Map<String, ParameterValue> parameters = new HashMap<>(); // has no order
    private final List<String> notes = new ArrayList<>();
    private int foundCount;

    /// A scenario's request to read a configuration file.
    ///
    /// @param fileReference the file name as written in the scenario
    /// @param sentinelMaster the Sentinel master that the scenario selects
    /// @param overriddenParameters the parameters that the scenario sets itself
    record Request(
            String preset,
            ConfigFile file,
            Scalar fileReference,
            Optional<Scalar> sentinelMaster,
            Set<String> overriddenParameters) {}

    private SettingsFile(Request request, ConfigFileLayout layout, ConfigFormat format) {
        this.request = request;
        this.layout = layout;
        var all = format.read(request.file());
        this.entries =
                request.preset().equals(SentinelMasters.PRESET_NAME)
                        ? SentinelMasters.filterByMaster(
                                all, request.sentinelMaster(), request.fileReference().place())
                        : all;
        this.isRecognisedLayout = layout.recognises(entries);
        var known = Presets.parameters(request.preset());
        known.forEach(this::readParameter);
        if (foundCount == 0 && !isRecognisedLayout && !entries.isEmpty()) {
            throw new ConfigException(
                    request.fileReference().place(),
                    ("%s has none of the settings that preset '%s' uses (%s) and does not look like"
                         + " a configuration file of that system; remove 'file' to use the"
                         + " defaults")
                            .formatted(
                                    request.fileReference().text(),
                                    request.preset(),
                                    String.join(", ", known.keySet())));
        }
        addNoteOnDefaults(known);
    }

    /// Reads a file in its detected format. If that fails, tries to read it as a plain list of
    /// settings, as in `ttl = 30`, or as an object printed by the MongoDB shell.
    ///
    /// @throws ConfigException if the file cannot be parsed
    static SettingsFile read(Request request) {
        var layout = ConfigFileLayout.of(request.preset());
        var format = ConfigFormat.detect(request.file(), layout.format());
        try {
            return new SettingsFile(request, layout, format);
        } catch (ConfigException e) {
            boolean isScript = format == ConfigFormat.JSON && request.preset().equals("mongodb");
            boolean isGuess =
                    format == ConfigFormat.YAML
                            && !ConfigFormat.isDeterminedByExtension(request.file());
            return tryReadAsPlainList(request, layout)
                    .filter(plain ->
                            isScript
                                    || plain.foundCount > 0
                                            && (isGuess
                                                    || plain.foundCount == plain.entries.size()))
                    .orElseThrow(() -> e);
        }
    }

    private static Optional<SettingsFile> tryReadAsPlainList(
            Request request, ConfigFileLayout layout) {
        try {
            return Optional.of(new SettingsFile(request, layout, ConfigFormat.HCL));
        } catch (ConfigException _) {
            return Optional.empty();
        }
    }

    Map<String, ParameterValue> parameters() {
        return parameters;
    }

    /// Notes for the user: which values were read from where, ignored, or left at their defaults.
    List<String> notes() {
        return notes;
    }

    private void readParameter(String name, Parameter parameter) {
        var paths = layout.keyPathsOf(name);
        var candidates =
                entriesForFirstFoundPath(
                        isRecognisedLayout
                                ? paths
                                : Stream.concat(
                                                paths.stream(),
                                                layout.fallbackPaths(name, parameter).stream())
                                        .toList());
        foundCount += candidates.isEmpty() ? 0 : 1;
        if (request.overriddenParameters().contains(name)) {
            candidates.stream()
                    .limit(1)
                    .forEach(entry ->
                            notes.add(
                                    "the scenario overrides "
                                            + describeEntry(entry)
                                            + " from "
                                            + entry.location()));
            return;
        }
        if (candidates.isEmpty()) {
            rejectEmbeddedSettings(name, paths);
        } else {
            readParameter(name, parameter, candidates);
        }
        var similar = KeyPath.of(name);
        entries.stream()
                .filter(entry ->
                        similar.matches(entry.key())
                                || similar.isNestedIn(entry.key())
                                || looksLikeMisspeltKey(entry, paths))
                .filter(entry -> candidates.stream().noneMatch(it -> it.key().equals(entry.key())))
                .limit(MAX_IGNORED_LISTED)
                .forEach(entry ->
                        notes.add("ignored " + describeEntry(entry) + " in " + entry.location()));
    }

    /// Whether an entry's key contains one of the paths as a substring.
    private static boolean looksLikeMisspeltKey(ConfigEntry entry, List<KeyPath> paths) {
        return paths.stream().anyMatch(path -> path.mayBeNested() && path.occursIn(entry.key()));
    }

    private void readParameter(String name, Parameter parameter, List<ConfigEntry> candidates) {
        var first = candidates.getFirst();
        var value = parseValue(name, parameter, first);
        for (var other : candidates) {
            if (!parseValue(name, parameter, other).equals(value)) {
                throw new ConfigException(
                        other.place(),
                        "%s differs from %s in %s; %s"
                                .formatted(
                                        describeEntry(other),
                                        describeEntry(first),
                                        first.location(),
                                        overrideHint(name)));
            }
        }
        value.ifPresent(amount -> {
            parameters.put(name, amount);
            boolean isPlain =
                    !amount.isTime() || amount.toScenarioText().equals(first.value().strip());
            notes.add(
                    "read %s%s from %s"
                            .formatted(
                                    describeEntry(first),
                                    isPlain ? "" : " (" + amount.toScenarioText() + ")",
                                    first.location()));
        });
    }

    /// The entries for the first path that occurs in the file: the last entry of each key and
    /// scope.
    private List<ConfigEntry> entriesForFirstFoundPath(List<KeyPath> paths) {
        for (var path : paths) {
            var matches = lastEntries(path::matches);
            if (matches.isEmpty() && path.mayBeNested()) {
                matches = lastEntries(path::isNestedIn);
            }
            if (!matches.isEmpty()) {
                return matches;
            }
        }
        return List.of();
    }

    private List<ConfigEntry> lastEntries(Predicate<String> isKey) {
        var last = new LinkedHashMap<List<Object>, ConfigEntry>();
        entries.stream()
                .filter(entry -> !entry.value().isBlank() && isKey.test(entry.key()))
                .forEach(entry -> last.put(List.of(KeyPath.of(entry.key()), entry.scope()), entry));
        return List.copyOf(last.values());
    }

    private Optional<ParameterValue> parseValue(
            String name, Parameter parameter, ConfigEntry entry) {
        try {
            return ConfigValueParser.read(parameter, entry, entries);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(
                    entry.place(),
                    "'%s': %s. Correct it, or %s"
                            .formatted(entry.key(), e.getMessage(), overrideHint(name)),
                    e);
        }
    }

    /// Rejects a file that may set a parameter in an unsupported way: inside a string value, or in
    /// a block that is substituted from elsewhere.
    private void rejectEmbeddedSettings(String name, List<KeyPath> paths) {
        for (var entry : entries) {
            for (var path : paths) {
                if (path.mayBeNested() && path.occursIn(entry.value())
                        || !path.mayBeNested()
                                && entry.value().contains("${")
                                && path.hasPrefix(entry.key())) {
                    throw new ConfigException(
                            entry.place(),
                            ("cannot tell whether the value of '%s' sets %s, because its syntax"
                                            + " is not supported; %s")
                                    .formatted(entry.key(), name, overrideHint(name)));
                }
            }
        }
    }

    private static String overrideHint(String name) {
        return "set '" + name + "' in the scenario, next to 'file'";
    }

    private void addNoteOnDefaults(Map<String, Parameter> known) {
        var defaults =
                known.keySet().stream()
                        .filter(name ->
                                !parameters.containsKey(name)
                                        && !request.overriddenParameters().contains(name))
                        .map(name -> name + " = " + known.get(name).is())
                        .collect(Collectors.joining(", "));
        if (!defaults.isEmpty()) {
            notes.add(
                    "%s leaves %s at the default: %s"
                            .formatted(
                                    request.file().name(),
                                    foundCount == 0 ? "everything" : "the rest",
                                    defaults));
        }
    }

    private static String describeEntry(ConfigEntry entry) {
        return entry.value().isBlank()
                ? entry.key() + " without a value"
                : entry.key() + " = " + entry.value().strip();
    }
}
