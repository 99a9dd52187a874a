package io.faultline.scenario.format;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Texts that spreadsheets would calculate.
class CsvFormulaEscapingTest {

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "=1+1, '=1+1",
                "@SUM(A1), '@SUM(A1)",
                "-eu-west, '-eu-west",
                "+49 30, '+49 30",
                "'=1+1, ''=1+1",
                "'quoted', 'quoted'",
                "-12.5, -12.5",
                "-1.0E-5, -1.0E-5",
                "Dallas, Dallas",
                "P1=3, P1=3"
            })
    void formulasAreEscapedAsTextAndUnescapedToTheOriginal(String text, String cell) {
        assertThat(CsvFormulaEscaping.escape(text)).isEqualTo(cell);
        assertThat(CsvFormulaEscaping.unescape(cell)).isEqualTo(text);
    }
}
