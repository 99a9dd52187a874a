package io.faultline.report.invariant.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.invariant.history.Workload.Size;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Random;

/// Verdicts of `no-acknowledged-write-lost`, in the notation of [Transcript].
class DurabilityTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    add s a >; list s n1 > a                               | held: no acknowledged write was lost or duplicated (1 read)
                    add s a >; add s b >; list s n1 > b                    | violated: n1 is missing 1 write, acknowledged at 0.001s
                    add s a >; contains s a > false                        | violated: s is missing 1 write
                    call 1: add s a; add s b >; list s n1 > b              | held
                    add s a >; remove s a >; list s n1 >                   | held
                    add s a >; remove s a >; add s a >; list s n1 >        | violated: n1 is missing 1 write, acknowledged at 0.003s
                    add s a >; list s n1 > a a                             | violated: n1 has a duplicate: 'a' was stored 2 times, but written once
                    call 1: add s a; add s a >; list s n1 > a a            | held
                    add s a >; list s n1 > marker a marker                 | held
                    add q a >; take q > a                                  | held
                    add q a >; take q > a; take q > a                      | violated: q has a duplicate: 'a' was taken 2 times
                    add q a >; take q > a; list q n1 > a                   | violated: n1 has a duplicate
                    add q a >; call 1: take q; take q >; take q > a        | held
                    add q a >; add q a >; take q > a; take q >             | violated: q is missing 1 write
                    call 1: take q; add q a >; take q >                    | held
                    call 1: take q; add q a >; add q b >; take q >         | violated: q is missing 2 writes, acknowledged from 0.002s to 0.003s; takes without a response explain at most 1
                    add q a >; add q b >; take q > a                       | inconclusive: 'q' was written, but no read
                    list s n1 >; add s a >                                 | inconclusive: 's' was written, but no read
                    write x 1 >; read x > 1                                | inconclusive: no client reported
                    add s a >; list s n1 > a; put s b >                    | inconclusive: the line 'call 103: put s b'
                    add s a >; list s n1 > a; call 1: list s n2            | inconclusive: n2 was asked for 's' 1 time and never returned it
                    add s a >; list s n1 > a; call 1: list s n1            | held
                    add s a >; list s n1 > a; @n1 crash; call 1: list s n1 | inconclusive: n1 was asked for 's' 1 time and never returned it after its last crash
                    add s a >; list s n1 >; call 1: list s n2              | violated
                    """)
    void eachExampleHistoryGetsTheExpectedDurabilityVerdict(String steps, String expected) {
        assertThat(Transcript.formatVerdict(Durability.check(Transcript.parseHistory(steps))))
                .startsWith(expected);
    }

    @ParameterizedTest
    @EnumSource(names = {"GROWING_SET", "LISTED_SET", "UNIQUE_JOBS", "LISTED_QUEUE"})
    void aCorrectCollectionWithManyTimeoutsRaisesNoAlarm(Workload workload) {
        var inventory = new ItemCounts(workload.generate(new Size(8, 1000, 4, 0.1), new Random(1)));
        assertThat(inventory.readsThatCouldShowLoss()).isNotEmpty();
        assertThat(inventory.findLosses()).isEmpty();
        assertThat(inventory.findDuplicates()).isEmpty();
    }
}
