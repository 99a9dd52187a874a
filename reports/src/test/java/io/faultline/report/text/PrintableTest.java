package io.faultline.report.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PrintableTest {

    @Test
    void ordinaryTextStaysAsItIs() {
        assertThat(Printable.sanitize("\tat Größe.java: 100% 😀 "))
                .isEqualTo("\tat Größe.java: 100% 😀 ");
    }

    @Test
    void coloursAreRemoved() {
        assertThat(Printable.sanitize("\u001b[1;31mERROR\u001b[m lost")).isEqualTo("ERROR lost");
    }

    @Test
    void everyOtherControlCharacterIsEscaped() {
        assertThat(Printable.sanitize("a\u001b[2J\u009b\u0007\b\rb\nc\r"))
                .isEqualTo("a\\u001b[2J\\u009b\\u0007\\u0008\\rb\\nc");
    }

    @Test
    void onlyATextThatIsTooLongEndsInAnEllipsis() {
        assertThat(Printable.truncate("abc", 3)).isEqualTo("abc");
        assertThat(Printable.truncate("abcd", 3)).isEqualTo("abc…");
    }

    @Test
    void truncationKeepsASurrogatePairWholeOrDropsIt() {
        assertThat(Printable.truncate("a😀b", 3)).isEqualTo("a😀…");
        assertThat(Printable.truncate("a😀b", 2)).isEqualTo("a…");
    }
}
