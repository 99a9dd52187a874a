package io.faultline.scenario.preset.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Parses Redis and Sentinel configuration files. Each line is a case-insensitive directive name
/// followed by optionally quoted arguments. `sentinel OPTION MASTER ... VALUE` becomes the key
/// `sentinel.OPTION`, with the master as its scope.
final class RedisConfig {
    private static final int MIN_PER_MASTER_WORDS = 4;

    private RedisConfig() {}

    static List<ConfigEntry> read(ConfigFile file) {
        var entries = new ArrayList<ConfigEntry>();
        for (int line = 1; line <= file.lines().size(); line++) {
            var words = readWords(new ConfigScanner(file, file.lines().get(line - 1), line));
            if (words.isEmpty()) {
                continue;
            }
            var place = file.place(line);
            var name = words.getFirst().toLowerCase(Locale.ROOT);
            var value = String.join(" ", words.subList(1, words.size()));
            if (name.equals("include")) {
                file.loadIncludedMatching(value, place)
                        .forEach(included -> entries.addAll(read(included)));
            } else if (name.equals("sentinel") && words.size() > 1) {
                var option = name + "." + words.get(1).toLowerCase(Locale.ROOT);
                boolean isOfMaster = words.size() >= MIN_PER_MASTER_WORDS;
                entries.add(
                        new ConfigEntry(
                                option,
                                isOfMaster ? words.getLast() : "",
                                isOfMaster ? words.get(2) : "",
                                place));
            } else {
                entries.add(new ConfigEntry(name, value, place));
            }
        }
        return entries;
    }

    private static List<String> readWords(ConfigScanner in) {
        var words = new ArrayList<String>();
        for (in.skipBlanks(); !in.isAtEnd() && !in.isAt("#"); in.skipBlanks()) {
            words.add(
                    in.isAtAny("\"'")
                            ? in.readQuoted()
                            : in.takeWhile(c -> !Character.isWhitespace(c)));
        }
        return words;
    }
}
