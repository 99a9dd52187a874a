package io.faultline.report.chart;

import java.awt.Color;
import java.util.Locale;

/// What the parts of figures are painted with. Figures name the meaning; the style sheet of the
/// page gives it a colour, for light and for dark, and a texture where colour alone would tell.
///
/// Each ink has a distinct colour for AWT. When a figure is written as SVG, that becomes the class
/// `f-name` where it fills and `s-name` where it strokes.
enum Ink {
    TEXT(0x18_212C),
    MUTED(0x56_6273),
    GRID(0xDD_E2E9),
    BARS(0xB3_D5E8),
    HEALTHY,
    SUSPECTED,
    FAILED,
    DOWN,
    STOPPED,
    PAUSED,
    CUT_OFF,
    GONE,
    HALTED,
    FAULT,
    FAULT_LINE,
    FOUND,
    GUESSED,
    LETTER_ON_FOUND,
    PHASE,
    LETTER,
    LETTER_ON_FAILED,
    QUEUED,
    WAITING,
    PAUSING,
    DETECTING,
    REDISTRIBUTING,
    REBALANCING,
    VALIDATING,
    BACKOFF,
    BAD,
    GOOD,
    CURVE_1(0xC4_8700),
    CURVE_2(0xC2_4F00),
    CURVE_3(0x00_805D),
    CURVE_4(0x00_72B2),
    CURVE_5,
    CURVE_6,
    CURVE_7,
    CURVE_8;

    private static final int FIRST = 0x01_02_03;

    private final Color paint;

    Ink() {
        paint = new Color(FIRST + ordinal() * 0x10_00);
    }

    /// With the colour that it has in a PNG file.
    Ink(int colour) {
        paint = new Color(colour);
    }

    /// The colour that stands for it in AWT.
    Color paint() {
        return paint;
    }

    /// Its name in the style sheet.
    String cssName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
