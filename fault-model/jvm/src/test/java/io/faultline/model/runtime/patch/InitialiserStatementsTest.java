package io.faultline.model.runtime.patch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.util.function.Supplier;

/// A field's statement keeps what it depends on, and nothing else of the initialiser.
class InitialiserStatementsTest {

    @SuppressWarnings("PMD") // Each form is one that the JDK's initialisers have.
    static final class Sample {
        static String alone = String.valueOf(1);
        static int first;
        static int second;
        static int early;
        static int late;
        static int tried;
        static int caught;
        static int looped;
        static int condition = alone.isEmpty() ? 1 : 2;
        static Supplier<String> bound = alone::strip;

        static {
            first = second = 3;
            int local = 4;
            early = 5;
            if (condition > 1) {
                local = 6;
            }
            late = local;
            try {
                tried = Integer.parseInt("7");
            } catch (NumberFormatException _) {
                caught = 8;
            }
            while (looped < 9) {
                looped++;
            }
        }

        static int last = 10;
    }

    @ParameterizedTest
    @CsvSource({
        "alone, alone",
        "condition, condition",
        "bound, bound",
        "first, second first",
        "late, early late",
        "caught, tried caught",
        "looped, looped",
        "last, last"
    })
    void theStatementOfAFieldIncludesOnlyTheFieldWritesThatItDependsOn(String field, String writes)
            throws IOException {
        var initialiser =
                JdkStaticsTest.parse(Sample.class).methods().stream()
                        .filter(InitialiserHooks::isStaticInitialiser)
                        .findFirst()
                        .orElseThrow();
        var code =
                new InitialiserStatements(initialiser.code().orElseThrow())
                        .statementsContaining(it -> field.equals(writtenFieldName(it)));
        assertThat(
                        code.stream()
                                .map(InitialiserStatementsTest::writtenFieldName)
                                .filter(it -> !it.isEmpty()))
                .containsExactly(writes.split(" "));
    }

    private static String writtenFieldName(Object element) {
        return element instanceof FieldInstruction write && write.opcode() == Opcode.PUTSTATIC
                ? write.name().stringValue()
                : "";
    }
}
