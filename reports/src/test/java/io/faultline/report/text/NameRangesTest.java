package io.faultline.report.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;

class NameRangesTest {

    @Test
    void threeOrMoreConsecutiveNamesCollapseToARange() {
        var names = List.of("n0", "n1", "n2", "n4", "n5", "db", "db2", "3", "4", "5");
        assertThat(NameRanges.abbreviate(names, 9)).isEqualTo("n0–n2 n4 n5 db db2 3–5");
        assertThat(NameRanges.abbreviate(names, 2)).isEqualTo("n0–n2 n4 …");
    }

    @Test
    void leadingZerosInNamesArePreserved() {
        assertThat(NameRanges.abbreviate(List.of("a01", "a02", "a03"), 9)).isEqualTo("a01–a03");
    }
}
