package io.faultline.report.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.Stream;

class LogClassifierTest {

    private static List<String> classifyLines(String... lines) {
        var classifier = new LogClassifier();
        return Stream.of(lines)
                .map(line -> classifier.classify(SimTime.ZERO, "host", line))
                .map(it -> it.level() + " " + it.part())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    WARN; 2026-01-01 00:00:01.000123 W | etcdserver: request took too long
                    INFO; 2026-01-01 00:00:01.000123 I | etcdserver: starting server
                    WARN; 1:S 01 Jan 2026 00:00:01.123 # Error condition on socket for SYNC
                    INFO; 1:M 01 Jan 2026 00:00:01.123 * Ready to accept connections # 1
                    ERROR; 2026-01-01 00:00:01.123 UTC [7] PANIC:  could not write to file
                    ERROR; CRITICAL:root:out of memory
                    """)
    void theLevelsOfCommonServersAreRecognised(String level, String line) {
        assertThat(classifyLines(line)).containsExactly(level + " MESSAGE");
    }

    @Test
    void aJavaStackTraceHasTheLevelOfItsMessage() {
        assertThat(
                        classifyLines(
                                "ERROR cannot start",
                                "java.lang.IllegalStateException: closed",
                                "\tat Server.main(Server.java:3)",
                                "Caused by: java.io.IOException",
                                "listening"))
                .containsExactly(
                        "ERROR MESSAGE",
                        "ERROR MESSAGE",
                        "ERROR FRAME",
                        "ERROR CAUSE",
                        "INFO MESSAGE");
    }

    @Test
    void aPythonTracebackEndsWithItsException() {
        assertThat(
                        classifyLines(
                                "Traceback (most recent call last):",
                                "  File \"app.py\", line 3, in <module>",
                                "    main()",
                                "KeyError: 'id'",
                                "  an indented message"))
                .containsExactly(
                        "WARN MESSAGE", "WARN FRAME", "WARN FRAME", "WARN MESSAGE", "INFO MESSAGE");
    }
}
