package io.faultline.scenario.format;

/// Guards against CSV formula injection: text that a spreadsheet would evaluate, such as a region
/// name that begins with `=`, is prefixed with an apostrophe on export and restored on import.
public final class CsvFormulaEscaping {
    private CsvFormulaEscaping() {}

    /// The characters that start a spreadsheet formula.
    private static final String FORMULA_PREFIXES = "=+-@\t\r";

    /// Prefixes text that would be a formula with an apostrophe. Numbers are unchanged.
    public static String escape(String text) {
        return isFormula(text) && !text.matches("[-+]?[0-9.]+(E[-+]?[0-9]+)?") ? "'" + text : text;
    }

    /// The inverse of [#escape].
    public static String unescape(String cell) {
        return cell.startsWith("'") && isFormula(cell) ? cell.substring(1) : cell;
    }

    /// Skips leading apostrophes, so that escaping stays reversible.
    private static boolean isFormula(String text) {
        int at = 0;
        while (at < text.length() && text.charAt(at) == '\'') {
            at++;
        }
        return at < text.length() && FORMULA_PREFIXES.indexOf(text.charAt(at)) >= 0;
    }
}
