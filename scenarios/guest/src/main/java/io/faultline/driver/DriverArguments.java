package io.faultline.driver;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The settings of the test client, passed to its process as arguments such as `http.port=8080`.
/// The scenario parser has already validated them.
record DriverArguments(Map<String, String> values) {

    static DriverArguments of(String... arguments) {
        var values = new LinkedHashMap<String, String>();
        for (var argument : arguments) {
            var parts = argument.split("=", 2);
            values.put(parts[0], parts[1]);
        }
        return new DriverArguments(values);
    }

    DriverArguments section(String section) {
        var below = new LinkedHashMap<String, String>();
        values.forEach((key, value) -> {
            if (key.startsWith(section + ".")) {
                below.put(key.substring(section.length() + 1), value);
            }
        });
        return new DriverArguments(below);
    }

    DriverArguments with(String key, String value) {
        var changed = new LinkedHashMap<>(values);
        changed.put(key, value);
        return new DriverArguments(changed);
    }

    boolean hasSection(String section) {
        return !section(section).values.isEmpty();
    }

    Optional<String> optionalText(String key) {
        return Optional.ofNullable(values.get(key));
    }

    String requiredText(String key) {
        return optionalText(key).orElseThrow();
    }

    int requiredInt(String key) {
        return Integer.parseInt(requiredText(key));
    }

    Duration duration(String key) {
        return Duration.parse(requiredText(key));
    }

    List<String> spaceSeparatedValues(String key) {
        return optionalText(key)
                .filter(it -> !it.isEmpty())
                .map(it -> List.of(it.split(" ")))
                .orElse(List.of());
    }
}
