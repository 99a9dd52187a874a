package io.faultline.report;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Matches the order of texts on a page. AssertJ's `containsSubsequence` copies the rest of the
/// page at each character, which takes seconds for a report.
public final class PageOrder {

    private PageOrder() {}

    public static Pattern inOrder(String... texts) {
        return Pattern.compile(
                Stream.of(texts)
                        .map(it -> "(?>.*?" + Pattern.quote(it) + ")")
                        .collect(Collectors.joining("", "\\A", "")),
                Pattern.DOTALL);
    }
}
