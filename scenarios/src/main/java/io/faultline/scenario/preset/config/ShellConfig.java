package io.faultline.scenario.preset.config;

import io.faultline.scenario.format.Place;

import java.util.ArrayList;
import java.util.List;

/// Extracts settings from the variables and command-line options in environment files, JVM option
/// files, scripts and systemd units. The text is split into words as by a POSIX shell, and nothing
/// is executed.
///
/// Recognises `NAME=value`, `-Dname=value`, `--name=value`, `--name value` and Erlang's `-kernel
/// name value`, also inside another value, as in `JVM_OPTS="-Xmx4g -Dname=value"`.
final class ShellConfig {
    private static final int MAX_NESTING_DEPTH = 4;
    private static final String COMMAND_SEPARATORS = ";&|()";

    /// A word without its quotes.
    record Word(String text, Place place) {}

    private final ConfigFile file;
    private final String parentKey;
    private final String scope;
    private final List<ConfigEntry> entries = new ArrayList<>();

    private ShellConfig(ConfigFile file, String parentKey, String scope) {
        this.file = file;
        this.parentKey = parentKey;
        this.scope = scope;
    }

    static List<ConfigEntry> read(ConfigFile file) {
        var words = readWords(new ConfigScanner(file));
        for (int i = 0; i < words.size(); i++) {
            var word = words.get(i);
            boolean isFirst = i == 0 || words.get(i - 1).place().line() < word.place().line();
            if (isFirst && List.of("source", ".").contains(word.text())) {
                file.noteSkipped(word.place(), wordTextAt(words, i + 1));
            } else if (word.text().startsWith("EnvironmentFile=")) {
                file.noteSkipped(word.place(), word.text().substring(word.text().indexOf('=') + 1));
            }
        }
        return extractFromArguments(file, "", "", words);
    }

    /// Extracts the settings from an entry whose value is a command line.
    static List<ConfigEntry> extractFromValue(ConfigFile file, ConfigEntry entry) {
        var words = readWords(new ConfigScanner(file, entry.value(), entry.place().line()));
        return extractFromArguments(file, entry.key(), entry.scope(), words);
    }

    /// The settings in a list of arguments or variables.
    static List<ConfigEntry> extractFromArguments(
            ConfigFile file, String parent, String scope, List<Word> words) {
        var reader = new ShellConfig(file, parent, scope);
        reader.extractSettings(words, 0);
        return reader.entries;
    }

    private void extractSettings(List<Word> words, int depth) {
        for (int i = 0; i < words.size(); i++) {
            var word = words.get(i);
            var text = word.text();
            var next = wordTextAt(words, i + 1);
            int equals = text.indexOf('=');
            if (equals > 0 && isSettingName(text.substring(0, equals))) {
                addEntry(text.substring(0, equals), text.substring(equals + 1), word);
                extractNestedSettings(text.substring(equals + 1), word, depth);
            } else if (!isSettingName(text)) {
                extractNestedSettings(text, word, depth);
            } else if (next.equals("=")) {
                addEntry(text, wordTextAt(words, i + 2), word);
            } else if (text.equals("-kernel") || text.equals("ENV") && isSettingName(next)) {
                addEntry(
                        text.equals("ENV") ? next : "kernel." + next,
                        wordTextAt(words, i + 2),
                        word);
            } else if (text.startsWith("-")) {
                addEntry(text, next.startsWith("-") ? "" : next, word);
            }
        }
    }

    private void extractNestedSettings(String text, Word word, int depth) {
        if (depth < MAX_NESTING_DEPTH) {
            var words = readWords(new ConfigScanner(file, text, word.place().line()));
            extractSettings(words, depth + 1);
        }
    }

    private void addEntry(String name, String value, Word word) {
        int prefix =
                name.startsWith("--") || name.startsWith("-D") || name.startsWith("-E")
                        ? 2
                        : name.startsWith("-") ? 1 : 0;
        entries.add(
                new ConfigEntry(
                        ConfigEntry.joinPath(parentKey, name.substring(prefix)),
                        value,
                        scope,
                        file.place(word.place().line())));
    }

    private static String wordTextAt(List<Word> words, int index) {
        return index < words.size() ? words.get(index).text() : "";
    }

    private static boolean isSettingName(String text) {
        return !text.isEmpty()
                && text.chars()
                        .allMatch(c -> Character.isLetterOrDigit(c) || "_-.".indexOf(c) >= 0);
    }

    private static List<Word> readWords(ConfigScanner in) {
        var words = new ArrayList<Word>();
        boolean isLineStart = true;
        while (!in.isAtEnd()) {
            if (in.isAt("#") || isLineStart && in.isAt(";") && !in.isAt(";;")) {
                in.takeRestOfLine();
            } else if (Character.isWhitespace(in.peek()) || in.isAtAny(COMMAND_SEPARATORS)) {
                char skipped = in.next();
                isLineStart = skipped == '\n' || isLineStart && Character.isWhitespace(skipped);
            } else if (!in.tryConsume("\\\n")) {
                var place = in.place();
                words.add(new Word(readWord(in), place));
                isLineStart = false;
            }
        }
        return words;
    }

    /// A quote that is never closed counts as a character, as it does in Docker's environment
    /// files.
    private static String readWord(ConfigScanner in) {
        var word = new StringBuilder();
        while (!in.isAtEnd()
                && !Character.isWhitespace(in.peek())
                && !in.isAtAny(COMMAND_SEPARATORS)) {
            if (in.isAtAny("\"'") && in.occursLater(in.peek())) {
                appendQuoted(in, word);
            } else if (!in.tryConsume("\\\n")) {
                char c = in.next();
                word.append(c == '\\' && !in.isAtEnd() ? in.next() : c);
            }
        }
        return word.toString();
    }

    /// Keeps line breaks, so that words inside the quotes keep their line numbers.
    private static void appendQuoted(ConfigScanner in, StringBuilder word) {
        char quote = in.next();
        while (!in.isAtEnd() && in.peek() != quote) {
            char c = in.next();
            word.append(c == '\\' && quote == '"' && in.isAtAny("\"\\\n") ? in.next() : c);
        }
        in.tryConsume(String.valueOf(quote));
    }
}
