package io.faultline.scenario.preset.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Parses HCL configuration files as Consul does: attributes, labelled blocks, lists, heredocs and
/// three kinds of comment. The grammar also accepts `:` for `=` and calls as values, to cover the
/// objects that the MongoDB shell prints, and plain `name value` lines.
final class HclConfig {
    private static final String DELIMITERS = "{}[](),;\"'#";
    private static final Set<String> NUMBER_TYPE_NAMES =
            Set.of("Long", "NumberLong", "NumberInt", "Int32");

    private final ConfigScanner scanner;
    private final List<ConfigEntry> entries = new ArrayList<>();
    private int nestingDepth;

    private HclConfig(ConfigFile file) {
        scanner = new ConfigScanner(file);
    }

    static List<ConfigEntry> read(ConfigFile file) {
        var reader = new HclConfig(file);
        for (reader.skipSeparators(); !reader.scanner.isAtEnd(); reader.skipSeparators()) {
            if (reader.scanner.isAt("{")) {
                reader.readValue("");
            } else {
                reader.readItem("");
            }
        }
        return reader.entries;
    }

    private void readItem(String parent) {
        var place = scanner.place();
        var names = new ArrayList<String>();
        if (scanner.isAtAny("*+/%")) {
            throw new ConfigException(place, "expressions are not evaluated; write the result");
        }
        do {
            names.add(scanner.isAtAny("\"'") ? scanner.readQuoted() : readWord("=:", "a name"));
            if (scanner.tryConsume("[")) { // an index, as in cfg.members[0].priority
                scanner.takeWhile(c -> c != ']' && c != '\n');
                scanner.expect("]");
            }
            skipBlanksAndComments();
        } while (!scanner.isAtLineEnd() && !scanner.isAtAny("=:{}(,;"));
        var path = ConfigEntry.joinPath(parent, String.join(".", names));
        if (scanner.tryConsume("=") || scanner.tryConsume(":") || scanner.isAt("{")) {
            skipBlanksAndComments();
            readValue(path);
        } else if (scanner.tryConsume("(")) {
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
        var place = scanner.place();
        ConfigFile.checkNestingDepth(++nestingDepth, place);
        if (scanner.tryConsume("{")) {
            for (skipSeparators(); !tryConsumeClosing("}"); skipSeparators()) {
                readItem(path);
            }
        } else if (scanner.tryConsume("[")) {
            readValues(path, "]");
        } else if (scanner.tryConsume("<<")) {
            entries.add(new ConfigEntry(path, readHeredoc(), place));
        } else if (scanner.isAtAny("\"'")) {
            entries.add(new ConfigEntry(path, scanner.readQuoted(), place));
        } else {
            var word = readWord("", "a value");
            boolean isCall = scanner.tryConsume("(");
            if (isCall) {
                readValues(path, ")");
            }
            if (!isCall || !NUMBER_TYPE_NAMES.contains(word)) {
                entries.add(new ConfigEntry(path, isCall ? word + "(...)" : word, place));
            }
        }
        nestingDepth--;
    }

    private void readValues(String path, String closing) {
        for (skipSeparators(); !tryConsumeClosing(closing); skipSeparators()) {
            readValue(path);
        }
    }

    private boolean tryConsumeClosing(String closing) {
        if (scanner.isAtEnd()) {
            throw scanner.expectedButFoundError("'" + closing + "'");
        }
        return scanner.tryConsume(closing);
    }

    private String readHeredoc() {
        scanner.tryConsume("-");
        var marker = scanner.takeRestOfLine().strip();
        var text = new StringBuilder();
        while (scanner.tryConsume("\n")) {
            var line = scanner.takeRestOfLine();
            if (line.strip().equals(marker)) {
                return text.toString();
            }
            text.append(line).append('\n');
        }
        throw scanner.expectedButFoundError("'" + marker + "'");
    }

    private String readWord(String alsoEndsAt, String what) {
        var word =
                scanner.takeWhile(c ->
                        !Character.isWhitespace(c)
                                && !scanner.isAtAny(DELIMITERS)
                                && !scanner.isAtAny(alsoEndsAt)
                                && !scanner.isAt("//")
                                && !scanner.isAt("/*"));
        if (word.isEmpty()) {
            throw scanner.expectedButFoundError(what);
        }
        return word;
    }

    private void skipSeparators() {
        do {
            skipBlanksAndComments();
        } while (scanner.tryConsume("\n") || scanner.tryConsume(",") || scanner.tryConsume(";"));
    }

    /// Skips blanks and comments, up to the end of the line.
    private void skipBlanksAndComments() {
        for (scanner.skipBlanks(); scanner.tryConsume("/*"); scanner.skipBlanks()) {
            scanner.takeWhile(_ -> !scanner.isAt("*/"));
            scanner.expect("*/");
        }
        if (scanner.isAt("#") || scanner.isAt("//")) {
            scanner.takeRestOfLine();
        }
    }
}
