package io.faultline.driver;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/// A gap in ids is no effect, but every other change of a counter is one.
class IdCountersTest {

    /// @param reads each is the value of the counter, and perhaps a new key after `=`
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a skipped id            | 0 1=bill:1 2=bill:2 4=bill:4 5=bill:5 | 0 1 2 3 4 | true
                    an id with zeros        | 7 8=B-008 9=B-009 11=B-011            | 7 8 9 10 | true
                    a failed request        | 0 1=bill:1 2=bill:2 3 4=bill:4        | 0 1 2 2 3 | true
                    a total beside the ids  | 0 1=bill:1 2=bill:2 4=bill:3          | 0 1 2 4 | true
                    a single match          | 0 1=user:1 2 4                        | 0 1 2 4 | false
                    matches of several sorts | 0 1=user:1 2=bill:2 4=bill:4         | 0 1 2 4 | false
                    a falling stock         | 9 8=seat:8 7=seat:7 5=seat:5          | 9 8 7 5 | false
                    """)
    void onlyUsedIdsAreCounted(String title, String reads, String expected, boolean isNamed) {
        var counters = new IdCounters();
        var names = new ArrayList<IdCounters.Name>();
        var counts = new ArrayList<String>();

        for (var read : reads.split(" ")) {
            var parts = read.split("=");
            if (parts.length > 1) {
                names.add(new IdCounters.Name(RedisKeys.patternOf(parts[1]), List.of(), parts[1]));
            }
            counters.beginRead(names);
            counts.add(
                    counters.withoutUnusedIds(List.of("n"), new BigInteger(parts[0])).toString());
        }

        assertThat(String.join(" ", counts)).as(title).isEqualTo(expected);
        assertThat(counters.handsOutIds(List.of("n"))).as(title).isEqualTo(isNamed);
    }
}
