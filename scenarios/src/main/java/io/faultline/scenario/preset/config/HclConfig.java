package io.faultline.scenario.preset.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Parses HCL configuration files as Consul does: attributes, labelled blocks, lists, heredocs and
/// three kinds of comment. The grammar also accepts `:` for `=` and calls as values, to cover the
/// objects that the MongoDB shell prints, and plain `name value` lines.
final class HclConfig {
    private static final String DELIMITERS = "{}[](),;\"'#";
    private static final Set<String> NUMBER_TYPES =
            Set.of("Long", "NumberLong", "NumberInt", "Int32");

    private final ConfigScanner in;
    private final List<ConfigEntry> entries = new ArrayList<>();
    private int depth;

    private HclConfig(ConfigFile file) {
        in = new ConfigScanner(file);
    }

    static List<ConfigEntry> read(ConfigFile file) {
        var reader = new HclConfig(file);
        for (reader.skipSeparators(); !reader.in.isAtEnd(); reader.skipSeparators()) {
            if (reader.in.isAt("{")) {
                reader.readValue("");
            } else {
                reader.readItem("");
            }
        }
        return reader.entries;
    }

    private void readItem(String parent) {
        var place = in.place();
        var names = new ArrayList<String>();
        if (in.isAtAny("*+/%")) {
            throw new ConfigException(place, "expressions are not evaluated; write the result");
        }
        do {
            names.add(in.isAtAny("\"'") ? in.readQuoted() : readWord("=:", "a name"));
            if (in.tryConsume("[")) { // an index, as in cfg.members[0].priority
                in.takeWhile(c -> c != ']' && c != '\n');
                in.expect("]");
            }
            skipSpace();
        } while (!in.isAtLineEnd() && !in.isAtAny("=:{}(,;"));
        var path = ConfigEntry.joinPath(parent, String.join(".", names));
        if (in.tryConsume("=") || in.tryConsume(":") || in.isAt("{")) {
            skipSpace();
            readValue(path);
        } else if (in.tryConsume("(")) {
            readValues(path, ")");
        } else if (names.size() == 2) {
            entries.add(
                    new ConfigEntry(
                            ConfigEntry.joinPath(parent, names.getFirst()),
                            names.getLast(),
                            place));
        } else {
            throw new ConfigException(place, "expected 'name = value' or a block");
        }
    }

    private void readValue(String path) {
        var place = in.place();
        ConfigFile.checkDepth(++depth, place);
        if (in.tryConsume("{")) {
            for (skipSeparators(); !closes("}"); skipSeparators()) {
                readItem(path);
            }
        } else if (in.tryConsume("[")) {
            readValues(path, "]");
        } else if (in.tryConsume("<<")) {
            entries.add(new ConfigEntry(path, readHeredoc(), place));
        } else if (in.isAtAny("\"'")) {
            entries.add(new ConfigEntry(path, in.readQuoted(), place));
        } else {
            var word = readWord("", "a value");
            boolean isCall = in.tryConsume("(");
            if (isCall) {
                readValues(path, ")");
            }
            if (!isCall || !NUMBER_TYPES.contains(word)) {
                entries.add(new ConfigEntry(path, isCall ? word + "(...)" : word, place));
            }
        }
        depth--;
    }

    private void readValues(String path, String closing) {
        for (skipSeparators(); !closes(closing); skipSeparators()) {
            readValue(path);
        }
    }

    private boolean closes(String closing) {
        if (in.isAtEnd()) {
            throw in.expected("'" + closing + "'");
        }
        return in.tryConsume(closing);
    }

    private String readHeredoc() {
        in.tryConsume("-");
        var marker = in.restOfLine().strip();
        var text = new StringBuilder();
        while (in.tryConsume("\n")) {
            var line = in.restOfLine();
            if (line.strip().equals(marker)) {
                return text.toString();
            }
            text.append(line).append('\n');
        }
        throw in.expected("'" + marker + "'");
    }

    private String readWord(String alsoEndsAt, String what) {
        var word =
                in.takeWhile(c ->
                        !Character.isWhitespace(c)
                                && !in.isAtAny(DELIMITERS)
                                && !in.isAtAny(alsoEndsAt)
                                && !in.isAt("//")
                                && !in.isAt("/*"));
        if (word.isEmpty()) {
            throw in.expected(what);
        }
        return word;
    }

    private void skipSeparators() {
        do {
            skipSpace();
        } while (in.tryConsume("\n") || in.tryConsume(",") || in.tryConsume(";"));
    }

    /// Skips blanks and comments, up to the end of the line.
    private void skipSpace() {
        for (in.skipBlanks(); in.tryConsume("/*"); in.skipBlanks()) {
            in.takeWhile(_ -> !in.isAt("*/"));
            in.expect("*/");
        }
        if (in.isAt("#") || in.isAt("//")) {
            in.restOfLine();
        }
    }
}
