package io.faultline.substitute.postgres;

/// A lexical token of a SQL statement in the PostgreSQL substitute. A group in parentheses or
/// brackets is a single token with the nested tokens in `nestedTokens`.
///
/// @param text in lower case for a word; without quotes and escapes for a string or quoted name
record SqlToken(Type type, String text, Clause nestedTokens) {

    enum Type {
        WORD,
        QUOTED,
        STRING,
        NUMBER,
        PARAMETER,
        SYMBOL,
        PARENTHESES,
        BRACKETS,
        /// Text that is already in H2's dialect.
        TRANSLATED,
        END
    }

    static final SqlToken END = new SqlToken(Type.END, "");

    SqlToken(Type type, String text) {
        this(type, text, null);
    }

    static SqlToken ofTranslatedSql(String sql) {
        return new SqlToken(Type.TRANSLATED, sql);
    }

    static SqlToken parenthesise(Clause inner) {
        return new SqlToken(Type.PARENTHESES, "", inner);
    }

    /// Whether it is this keyword or symbol.
    boolean isKeywordOrSymbol(String word) {
        return (type == Type.WORD || type == Type.SYMBOL) && text.equals(word);
    }

    boolean isName() {
        return type == Type.WORD || type == Type.QUOTED;
    }

    boolean isParentheses() {
        return type == Type.PARENTHESES;
    }
}
