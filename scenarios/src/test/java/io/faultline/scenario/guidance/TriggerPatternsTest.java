package io.faultline.scenario.guidance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.Random;
import java.util.regex.Pattern;

class TriggerPatternsTest {

    @Test
    void linesOfOneLoggingStatementHaveOneTemplate() {
        assertThat(
                        TriggerPatterns.linePattern(
                                "12:00:01 [pool-3] INFO Sync - Sending a snapshot (full) to 0x4e"))
                .isEqualTo(
                        TriggerPatterns.linePattern(
                                "13:59:00 [pool-1] INFO Sync - Sending a snapshot (full) to 0x7"))
                .contains("INFO Sync - Sending a snapshot \\(full\\) to");
    }

    @Test
    void stackFramesAndLinesOfPureDataHaveNoTemplate() {
        assertThat(TriggerPatterns.linePattern("\tat com.example.Store.open(Store.java)"))
                .isEmpty();
        assertThat(TriggerPatterns.linePattern("17 0x2a 3.5")).isEmpty();
        assertThat(TriggerPatterns.linePattern("")).isEmpty();
    }

    @Test
    void aFileTemplateMatchesOtherNumbersButNoOtherName() {
        var template = Pattern.compile(TriggerPatterns.file("/data/version-2/log.1a"));

        assertThat("/data/version-3/log.200").containsPattern(template);
        assertThat("/data/version-2/snapshot.1a").doesNotContainPattern(template);
        assertThat("/data/version-2/log.1a.tmp").doesNotContainPattern(template);
    }

    @Test
    void wildcardsInFileNamesDoNotBacktrack() {
        assertThat(TriggerPatterns.file("/%2Fa%2Fb.tmp")).isEqualTo("^/%[\\w-]++%[\\w-]++\\.tmp$");
    }

    @Test
    void aTemplateMatchesTheTextItWasMadeFrom() {
        var alphabet = "abcdefgh    1-_./\\[](){}*+?^$|é😀\t'\"".codePoints().toArray();
        var random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            var points =
                    random.ints(random.nextInt(120), 0, alphabet.length)
                            .map(it -> alphabet[it])
                            .toArray();
            var text = new String(points, 0, points.length);

            TriggerPatterns.linePattern(text).ifPresent(it -> assertThat(text).containsPattern(it));
            assertThat(text).containsPattern(TriggerPatterns.file(text));
        }
    }
}
