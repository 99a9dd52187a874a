package io.faultline.report.invariant.history;

import io.faultline.report.text.Printable;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// A line of client output that appears to report a call or a response but could not be parsed. The
/// history is then incomplete, which makes a consistency check inconclusive.
///
/// @param entryIndex its index in the trace
/// @param problem completes a sentence about the line, with the remedy
/// @param invocation the operation and its arguments, if the line may be an invocation; else empty
record UnparsedLine(int entryIndex, String client, String line, String problem, String invocation) {

    private static final int MAX_QUOTE_LENGTH = 100;
    private static final Pattern SEPARATOR = Pattern.compile("[\\s(),=]+");
    private static final Set<String> READ_ONLY_VERBS =
            Set.of("read", "list", "contains", "get", "peek", "size", "count", "scan", "balances");

    /// Whether the line may stand for a change to an object: it names that object, or none.
    boolean mayChange(String object) {
        var words = List.of(SEPARATOR.split(invocation));
        return !words.isEmpty()
                && !invocation.isEmpty()
                && !READ_ONLY_VERBS.contains(words.getFirst().toLowerCase(Locale.ROOT))
                && (words.size() == 1
                        || words.contains(object)
                        || invocation.contains(object + ":"));
    }

    String describe() {
        return "the line '%s' of %s %s"
                .formatted(Printable.truncate(line.strip(), MAX_QUOTE_LENGTH), client, problem);
    }
}
