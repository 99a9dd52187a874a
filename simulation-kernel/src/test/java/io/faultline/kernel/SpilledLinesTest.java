package io.faultline.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// A trace whose lines are in a file reads like one in memory.
class SpilledLinesTest {

    record Said(String line, boolean loud) implements TextLine {
        @Override
        public Said withLine(String other) {
            return new Said(other, loud);
        }
    }

    record Counted(int number) implements Observation {}

    private final Trace trace = new Trace();
    private final List<Trace.Entry> writtenEntries = new ArrayList<>();

    private void addEntry(Observation what) {
        int i = writtenEntries.size();
        writtenEntries.add(
                new Trace.Entry(i, new SimTime(3L * i), "host " + i % 3, what, i / 2 - 1));
        trace.append(writtenEntries.getLast());
    }

    /// Has stretches without lines, lines longer than a page, and enough other entries for blocks.
    private void writeSampleTrace() {
        var random = new Random(1);
        for (int i = 0; i < 160_000; i++) {
            if (i / 1000 % 10 == 9 || random.nextBoolean()) {
                addEntry(new Counted(i));
            } else if (random.nextInt(5_000) == 0) {
                addEntry(new Said("long ".repeat(10_000), false));
            } else {
                addEntry(new Said(i % 7 == 0 ? "" : "größe \uD83D\uDE00 \0 " + i, i % 5 == 0));
            }
        }
    }

    @Test
    void everyReadMethodReturnsTheWrittenLines() {
        writeSampleTrace();

        assertThat(trace.entries()).isEqualTo(writtenEntries);
        assertThat(trace.entries().reversed()).isEqualTo(writtenEntries.reversed());
        assertThat(trace.stream().parallel().toList()).isEqualTo(writtenEntries);
        assertThat(trace.all(Counted.class).toList())
                .isEqualTo(
                        writtenEntries.stream()
                                .map(Trace.Entry::what)
                                .filter(Counted.class::isInstance)
                                .toList());
        var lines = new ArrayList<Trace.Entry>();
        trace.only(Said.class).forEach(lines::add);
        assertThat(lines)
                .isEqualTo(
                        writtenEntries.stream().filter(it -> it.what() instanceof Said).toList());
    }

    @Test
    void onlyTheFirstLinesStayInMemoryAndTheOthersCanBeReadAtOnce() {
        for (int i = 0; i < 5_000; i++) {
            addEntry(new Said("x".repeat(1_000) + i, false));
            assertThat(trace.get(i)).isEqualTo(writtenEntries.get(i));
        }

        assertThat(trace.get(0).what()).isSameAs(writtenEntries.getFirst().what());
        assertThat(trace.get(4_999).what()).isNotSameAs(writtenEntries.getLast().what());
    }
}
