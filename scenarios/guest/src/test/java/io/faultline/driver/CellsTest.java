package io.faultline.driver;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How the values and keys of a database are prepared for the comparison of effects.
class CellsTest {
    private final Cells cells = new Cells();

    private String describe(String column) {
        var cell = cells.byColumn().get(column);
        return cell.type() + " " + cell.value().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"-$1,200.50|-1200.50", "(1.200,50 €)|-1200.50", "¥1,200|1200"})
    void moneyIsANumberInEachLocale(String text, String amount) {
        cells.addMoney("cash", text);

        assertThat(describe("cash")).isEqualTo("NUMBER " + amount);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"a": {"points": 7}}               | body.a.points | NUMBER 7
                    {"price": "2.50"}                  | body.price    | NUMBER 2.50
                    {"userId": 7}                      | body.userId   | ID 7
                    {"log": ["a", "b"]}                | body.log.length | NUMBER 2
                    {"ends": "1970-01-02 01:00:00+01"} | body.ends     | TIME 86400.000000000
                    {"ends": "1970-01-02"}             | body.ends     | TIME 86400.000000000
                    {"paid_at": 1700000000500}         | body.paid_at  | TIME 1700000000.500
                    {"hash": "12e456789"}              | body.hash     | TEXT 12e456789
                    [draft                             | body          | TEXT [draft
                    """)
    void eachValueInADocumentHasACell(String json, String column, String cell) {
        cells.addText("body", json);

        assertThat(describe(column)).isEqualTo(cell);
    }

    @Test
    void theEndOfALongArrayHasACellToo() {
        cells.addText("cart", "[" + "1, ".repeat(21) + "2]");

        assertThat(describe("cart.20-21")).isEqualTo("TEXT [1, 2]");
    }

    @ParameterizedTest
    @CsvSource({"01:00:00, 3600.000000000", "00:00:01.5+01, 1.500000000", "infinity, ''"})
    void aTimeOfDayCountsInSeconds(String time, String seconds) {
        cells.addTime("opens", time);

        assertThat(describe("opens")).isEqualTo("TIME " + seconds);
    }

    @ParameterizedTest
    @CsvSource({
        "stock, stock",
        "products:book, products:*",
        "user:17:cart, user:*:cart",
        "task-deadbeef-0a1b, task-*"
    })
    void theKeysOfRedisAreNamedWithoutTheirIds(String key, String pattern) {
        assertThat(RedisKeys.patternOf(key)).isEqualTo(pattern);
    }
}
