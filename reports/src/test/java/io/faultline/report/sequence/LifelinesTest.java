package io.faultline.report.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LifelinesTest {

    @Test
    void aLabelInCapitalsIsShortenedSoonerThanOneInLowerCase() {
        assertThat(Lifelines.shortenToWidth("insert into", 66)).isEqualTo("insert into");
        assertThat(Lifelines.shortenToWidth("INSERT INTO", 66)).isEqualTo("INSERT …");
    }
}
