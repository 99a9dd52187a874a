package io.faultline.model;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// A regular expression literal in a scenario, written between slashes as in `/lost \d+ writes/`.
/// It matches any text that contains a match.
public final class RegexLiteral {

    private static final String SLASH = "/";

    private final Pattern expression;

    private RegexLiteral(Pattern expression) {
        this.expression = expression;
    }

    /// Parses a text; empty if it is not enclosed in slashes.
    ///
    /// @throws IllegalArgumentException if the expression is invalid
    public static Optional<RegexLiteral> in(String text) {
        if (text.length() <= 2 || !text.startsWith(SLASH) || !text.endsWith(SLASH)) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new RegexLiteral(Pattern.compile(text.substring(1, text.length() - 1))));
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "'%s' is not a valid regular expression: %s"
                            .formatted(text, e.getDescription()),
                    e);
        }
    }

    /// Returns a predicate that matches by regular expression if `wanted` is one, else by equality.
    ///
    /// @throws IllegalArgumentException if the expression is invalid
    public static Predicate<String> predicateFor(String wanted) {
        return in(wanted).<Predicate<String>>map(it -> it::matches).orElse(wanted::equals);
    }

    public boolean matches(Object value) {
        return expression.matcher(value.toString()).find();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RegexLiteral that && that.toString().equals(toString());
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    @Override
    public String toString() {
        return SLASH + expression + SLASH;
    }
}
