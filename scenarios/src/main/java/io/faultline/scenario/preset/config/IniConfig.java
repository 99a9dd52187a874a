package io.faultline.scenario.preset.config;

import java.util.ArrayList;
import java.util.List;

/// Parses INI configuration files as Ceph does. `#` and `;` begin a comment anywhere, a backslash
/// escapes a character or continues the line, and blanks in a name count as underscores.
final class IniConfig {
    private IniConfig() {}

    static List<ConfigEntry> read(ConfigFile file) {
        var in = new ConfigScanner(file);
        var entries = new ArrayList<ConfigEntry>();
        var section = "";
        while (!in.isAtEnd()) {
            in.skipBlanks();
            var place = in.place();
            if (in.tryConsume("[")) {
                section = readText(in, "]");
                in.expect("]");
            } else if (!in.isAtLineEnd() && !in.isAtAny("#;")) {
                var key = String.join("_", readText(in, "=").split("\\s+"));
                in.expect("=");
                in.skipBlanks();
                var value = in.isAtAny("\"'") ? in.readQuoted() : readText(in, "");
                entries.add(new ConfigEntry(ConfigEntry.joinPath(section, key), value, place));
            }
            in.skipBlanks();
            if (!in.isAtLineEnd() && !in.isAtAny("#;")) {
                throw in.expectedButFoundError("the end of the line");
            }
            in.takeRestOfLine();
            in.tryConsume("\n");
        }
        return entries;
    }

    private static String readText(ConfigScanner in, String endsAt) {
        var text = new StringBuilder();
        while (!in.isAtLineEnd() && !in.isAtAny("#;") && !in.isAtAny(endsAt)) {
            if (!in.tryConsume("\\\n")) {
                in.tryConsume("\\");
                text.append(in.next());
            }
        }
        return text.toString().strip();
    }
}
