package io.faultline.scenario.preset;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;

import io.faultline.scenario.preset.config.ConfigEntry;

import java.time.Duration;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Parses the value of a preset parameter in the notations that real systems' configuration files
/// use: `5000`, `1m30s`, `10 seconds`, `00:00:05`, or a reference such as `${OTHER}`.
final class ConfigValueParser {
    private static final int MAX_REFERENCES = 20;

    private ConfigValueParser() {}

    /// Parses an entry's value; empty if the value selects the default, as `-1` does in ZooKeeper.
    ///
    /// @param all all entries of the file, for resolving references
    /// @throws IllegalArgumentException if the value is not valid for the parameter
    static Optional<ParameterValue> read(
            Parameter parameter, ConfigEntry entry, List<ConfigEntry> all) {
        var text = resolveReferences(stripCommentAndQuotes(entry.value()), all);
        if (parameter.hasDerivedDefault() && text.equals("-1")) {
            return Optional.empty();
        } else if (text.contains("$")) {
            throw new IllegalArgumentException(
                    "'" + text + "' depends on a variable that the file does not set");
        }
        try {
            return Optional.of(parameter.parseValue(text));
        } catch (IllegalArgumentException e) {
            var lower = text.toLowerCase(Locale.ROOT);
            return Optional.of(
                    parameter.unit().isEmpty()
                            ? parameter.parseValue(lower)
                            : ParameterValue.of(parseDuration(lower).orElseThrow(() -> e)));
        }
    }

    /// Strips a trailing comment and quotes, which people write even in formats that have neither.
    private static String stripCommentAndQuotes(String value) {
        var text = value.split("#", 2)[0].strip();
        boolean isQuoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
        return isQuoted ? text.substring(1, text.length() - 1) : text;
    }

    private static String resolveReferences(String value, List<ConfigEntry> all) {
        var text = value;
        for (int i = 0; i < MAX_REFERENCES && text.startsWith("$"); i++) {
            var reference = text;
            text =
                    all.reversed().stream()
                            .filter(it ->
                                    reference.equals("${" + it.key() + "}")
                                            || reference.equals("$" + it.key()))
                            .map(it -> it.value().strip())
                            .findFirst()
                            .orElse(reference);
        }
        return text;
    }

    /// Parses a .NET `TimeSpan`, or a HOCON duration with a unit.
    private static Optional<Duration> parseDuration(String text) {
        try {
            if (text.contains(":")) {
                var time = LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text);
                return Optional.of(Duration.ofNanos(time.toNanoOfDay()));
            }
            return Optional.of(text)
                    .filter(it ->
                            !it.isEmpty()
                                    && Character.isDigit(it.charAt(0))
                                    && Character.isLetter(it.charAt(it.length() - 1)))
                    .map(it -> ConfigFactory.parseMap(Map.of("value", it)).getDuration("value"));
        } catch (DateTimeParseException | ConfigException _) {
            return Optional.empty();
        }
    }
}
