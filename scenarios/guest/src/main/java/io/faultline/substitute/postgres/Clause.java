package io.faultline.substitute.postgres;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// A SQL statement, or part of one, as a list of tokens, with the keyword searches and edits that
/// the PostgreSQL substitute uses instead of a full parser. Searches skip parenthesized groups.
record Clause(List<SqlToken> tokens) {

    /// The keywords that can follow a table instead of an alias.
    private static final Set<String> KEYWORDS_AFTER_TABLE =
            Set.of(
                    ("cross default except fetch for full group having inner intersect join left"
                         + " limit natural offset on order overriding returning right select set"
                         + " union using values where window with")
                            .split(" "));

    /// A table as a statement names it.
    ///
    /// @param schema empty if the name is unqualified
    /// @param alias the table's name if it has no alias
    /// @param endIndex the index of the first token after it
    record TableName(String schema, String name, String alias, int endIndex) {}

    int size() {
        return tokens.size();
    }

    boolean isEmpty() {
        return tokens.isEmpty();
    }

    /// An end token if there is none at this index.
    SqlToken get(int index) {
        return index >= 0 && index < size() ? tokens.get(index) : SqlToken.END;
    }

    /// Whether these keywords begin at an index.
    boolean matchesAt(int index, String... words) {
        for (int i = 0; i < words.length; i++) {
            if (!get(index + i).isKeywordOrSymbol(words[i])) {
                return false;
            }
        }
        return true;
    }

    /// The index after these keywords if they are there, and otherwise the same index.
    int skipKeywords(int index, String... words) {
        return matchesAt(index, words) ? index + words.length : index;
    }

    /// Where these keywords begin; the size if nowhere.
    int findKeywords(String... words) {
        int at = 0;
        while (at < size() && !matchesAt(at, words)) {
            at++;
        }
        return at;
    }

    /// Where the first of any of these keywords is; the size if nowhere.
    int findAnyKeyword(String... words) {
        int first = size();
        for (var word : words) {
            first = Math.min(first, findKeywords(word));
        }
        return first;
    }

    boolean containsKeywords(String... words) {
        return findKeywords(words) < size();
    }

    Clause slice(int from, int to) {
        int end = Math.min(to, size());
        return new Clause(tokens.subList(Math.min(from, end), end));
    }

    Clause sliceFrom(int index) {
        return slice(index, size());
    }

    /// The clause with other tokens instead of a range.
    Clause replace(int from, int to, SqlToken... others) {
        var all = new ArrayList<>(slice(0, from).tokens);
        all.addAll(List.of(others));
        all.addAll(sliceFrom(to).tokens);
        return new Clause(all);
    }

    /// The clause without the first occurrence of these keywords.
    Clause withoutKeywords(String... words) {
        int at = findKeywords(words);
        return replace(at, at + words.length);
    }

    /// The parts between separators, except empty ones.
    List<Clause> split(String separator) {
        var parts = new ArrayList<Clause>();
        int start = 0;
        for (int i = 0; i <= size(); i++) {
            if (i == size() || get(i).isKeywordOrSymbol(separator)) {
                if (i > start) {
                    parts.add(slice(start, i));
                }
                start = i + 1;
            }
        }
        return parts;
    }

    /// Visits all tokens, including nested ones.
    void forEachToken(Consumer<SqlToken> visitor) {
        for (var token : tokens) {
            visitor.accept(token);
            if (token.nestedTokens() != null) {
                token.nestedTokens().forEachToken(visitor);
            }
        }
    }

    /// Whether any token matches, including nested ones.
    boolean anyMatch(Predicate<SqlToken> test) {
        return tokens.stream()
                .anyMatch(it ->
                        test.test(it)
                                || it.nestedTokens() != null && it.nestedTokens().anyMatch(test));
    }

    /// Whether the table that ends before this index has an alias.
    boolean hasAliasAt(int index) {
        var token = get(index);
        return token.type() == SqlToken.Type.QUOTED
                || token.type() == SqlToken.Type.WORD
                        && !KEYWORDS_AFTER_TABLE.contains(token.text());
    }

    TableName tableAt(int index) {
        boolean isQualified = matchesAt(index + 1, ".");
        int at = isQualified ? index + 2 : index;
        var name = get(at).text();
        int alias = hasAliasAt(at + 1) ? skipKeywords(at + 1, "as") : at;
        return new TableName(
                isQualified ? get(index).text() : "", name, get(alias).text(), alias + 1);
    }
}
