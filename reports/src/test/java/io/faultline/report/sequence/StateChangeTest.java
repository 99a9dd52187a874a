package io.faultline.report.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.entity.StateRecorder.Variable;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateChangeTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1                  | 2                     | x: 1 → 2
                    {a=1, b=10, c=3}   | {a=1, b=11, c=3}      | x: … b=10 → b=11
                    [E[t=1], E[t=1]]   | [E[t=1]]              | x loses E[t=1]
                    [one, three]       | [one, two, three]     | x gains two
                    [first, second]    | [second, third, last] | x changes
                    """)
    void aLongValueShowsOnlyTheItemsThatDiffer(String before, String after, String summary) {
        assertThat(StateChange.describe(new Variable("x", before, after), 8)).isEqualTo(summary);
    }
}
