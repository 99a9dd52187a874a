package io.faultline.scenario.preset.config;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/// Parses Java properties files into entries with line numbers. The JDK's parser reports no
/// positions, so it is given one logical line at a time.
final class PropertiesConfig {
    private PropertiesConfig() {}

    static List<ConfigEntry> read(ConfigFile file) {
        var entries = new ArrayList<ConfigEntry>();
        var lines = file.lines();
        int first = 0;
        while (first < lines.size()) {
            int last = first;
            while (!isComment(lines.get(first))
                    && isContinued(lines.get(last))
                    && last + 1 < lines.size()) {
                last++;
            }
            var place = file.place(first + 1);
            var properties = new Properties();
            try {
                properties.load(
                        new StringReader(String.join("\n", lines.subList(first, last + 1))));
            } catch (IOException | IllegalArgumentException e) {
                throw new ConfigException(
                        place, "not valid in a properties file: " + e.getMessage(), e);
            }
            properties.forEach((key, value) ->
                    entries.add(new ConfigEntry((String) key, (String) value, place)));
            first = last + 1;
        }
        return entries;
    }

    private static boolean isComment(String line) {
        return line.stripLeading().startsWith("#") || line.stripLeading().startsWith("!");
    }

    /// Whether a line ends with an odd number of backslashes.
    private static boolean isContinued(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 != 0;
    }
}
