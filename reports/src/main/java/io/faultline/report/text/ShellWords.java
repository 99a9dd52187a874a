package io.faultline.report.text;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Quotes, joins and splits command-line arguments by the rules of a POSIX shell.
public final class ShellWords {

    private static final String SAFE_WORD_REGEX = "[A-Za-z0-9_./=:,%+-]+";

    private ShellWords() {}

    /// Quotes an argument if necessary, so that a shell reads it back unchanged.
    public static String quoted(String word) {
        return word.matches(SAFE_WORD_REGEX) ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /// A command that a shell splits into these words.
    public static String joined(List<String> words) {
        return words.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
    }

    /// Splits a command that [#joined] produced. Handles single quotes and backslashes only.
    public static List<String> split(String command) {
        var words = new ArrayList<String>();
        var word = new StringBuilder();
        boolean inWord = false;
        boolean inQuotes = false;
        for (int i = 0; i < command.length(); i++) {
            char next = command.charAt(i);
            if (next == '\'') {
                inQuotes = !inQuotes;
                inWord = true;
            } else if (next == '\\' && !inQuotes && i + 1 < command.length()) {
                word.append(command.charAt(++i));
                inWord = true;
            } else if (next == ' ' && !inQuotes) {
                if (inWord) {
                    words.add(word.toString());
                }
                word.setLength(0);
                inWord = false;
            } else {
                word.append(next);
                inWord = true;
            }
        }
        if (inWord) {
            words.add(word.toString());
        }
        return words;
    }
}
