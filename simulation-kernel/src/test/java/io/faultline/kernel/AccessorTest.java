package io.faultline.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.util.List;

class AccessorTest {

    private record Reading(int count, long nanos, boolean isLate, double share, String name) {}

    private record Attempt(@Usually(1) int number, int delay) {}

    private record Secret(String word) {
        @Override
        public String word() {
            throw new IllegalStateException("not told");
        }
    }

    @Test
    void valuesAreTheSameBeforeAndAfterAccessorCodeIsGenerated() {
        var accessors = Accessor.of(Reading.class);
        for (int i = 0; i <= Accessor.LAMBDA_THRESHOLD; i++) {
            var reading = new Reading(-i, Long.MIN_VALUE + i, i % 2 == 0, i / 8.0, "n" + i);

            assertThat(accessors.stream().map(it -> it.value(reading)).toList())
                    .isEqualTo(List.of(-i, Long.MIN_VALUE + i, i % 2 == 0, i / 8.0, "n" + i));
            assertThat(accessors.stream().filter(Accessor::isNumber).map(it -> it.number(reading)))
                    .containsExactly((long) -i, Long.MIN_VALUE + i);
        }
    }

    @Test
    void onlyTheValueInTheUsuallyAnnotationCountsAsUsual() {
        var number = Accessor.of(Attempt.class).getFirst();
        var delay = Accessor.of(Attempt.class).getLast();

        assertThat(number.isUsual(number.value(new Attempt(1, 1)))).isTrue();
        assertThat(number.isUsual(number.value(new Attempt(2, 1)))).isFalse();
        assertThat(delay.isUsual(delay.value(new Attempt(1, 1)))).isFalse();
    }

    @Test
    void anExceptionFromARecordAccessorIsNotWrapped() {
        var word = Accessor.of(Secret.class).getFirst();

        assertThatThrownBy(() -> word.value(new Secret("x")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("not told");
    }

    @Test
    void aClassThatIsNotARecordIsRefused() {
        assertThatThrownBy(() -> Accessor.of(String.class))
                .hasMessage("java.lang.String is not a record");
    }
}
