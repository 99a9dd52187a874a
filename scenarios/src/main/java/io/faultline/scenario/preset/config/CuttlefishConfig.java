package io.faultline.scenario.preset.config;

import java.util.ArrayList;
import java.util.List;

/// Parses the Cuttlefish format of `rabbitmq.conf`: each line is `key = value` or `include FILES`,
/// and `#` starts a comment.
final class CuttlefishConfig {
    private CuttlefishConfig() {}

    static List<ConfigEntry> read(ConfigFile file) {
        var entries = new ArrayList<ConfigEntry>();
        for (int line = 1; line <= file.lines().size(); line++) {
            var in = new ConfigScanner(file, file.lines().get(line - 1) + "\n", line);
            in.skipBlanks();
            if (in.isAtLineEnd() || in.isAt("#")) {
                continue;
            }
            var place = in.place();
            var key = in.takeWhile(c -> c != '=' && !Character.isWhitespace(c));
            in.skipBlanks();
            if (key.equals("include") && !in.isAt("=")) {
                file.loadIncludedMatching(readValue(in), place)
                        .forEach(included -> entries.addAll(read(included)));
            } else {
                in.expect("=");
                entries.add(new ConfigEntry(key, readValue(in), place));
            }
        }
        return entries;
    }

    private static String readValue(ConfigScanner in) {
        in.skipBlanks();
        return in.isAt("'") && in.occursLater('\'')
                ? in.readQuoted()
                : in.takeWhile(c -> c != '#').strip();
    }
}
