package io.faultline.report.chart;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FigureTest {

    /// A run ignores a failure of this preloading, so only its figures would be slow.
    @Test
    void preloadingDrawsAnEmptyFigure() {
        assertThat(Figure.prepare())
                .startsWith("<svg class=\"figure\"")
                .endsWith("</svg>")
                .contains("viewBox=\"0 0 1 1\"");
    }
}
