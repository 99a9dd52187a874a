package io.faultline.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;

/// What is read from a trace is what was written, although it is kept in another form.
class TraceTest {

    private static final int ENTRY_COUNT =
            80_000; // the last of them are kept in another form than the first

    interface Marked extends Observation {}

    record Numbered(int number) implements Observation {}

    record Named(String name) implements Marked {}

    record Timed(long nanos) implements Marked {}

    private final Trace trace = new Trace();

    private List<Trace.Entry> writeSampleEntries(int different) {
        var written = new ArrayList<Trace.Entry>();
        for (int i = 0; i < ENTRY_COUNT; i++) {
            var entry =
                    new Trace.Entry(
                            i,
                            new SimTime(3L * i),
                            "actor " + i % 7,
                            new Numbered(i % different),
                            i - 1);
            trace.append(entry);
            written.add(entry);
        }
        return written;
    }

    @Test
    void everyReadMethodReturnsTheWrittenEntries() {
        var written = writeSampleEntries(ENTRY_COUNT);

        assertThat(trace.size()).isEqualTo(ENTRY_COUNT);
        assertThat(trace).containsExactlyElementsOf(written);
        assertThat(trace.entries()).isEqualTo(written);
        assertThat(trace.stream()).isEqualTo(written);
        assertThat(trace.all(Numbered.class).map(Numbered::number)).hasSize(ENTRY_COUNT).isSorted();
        assertThat(trace.causes(trace.get(ENTRY_COUNT - 1))).isEqualTo(written);
    }

    @Test
    void anIteratorSeesEntriesAppendedAfterItsCreation() {
        var reader = trace.iterator();
        assertThat(reader.hasNext()).isFalse();
        assertThatThrownBy(reader::next).isInstanceOf(NoSuchElementException.class);
        var written = writeSampleEntries(ENTRY_COUNT);
        assertThat(reader).toIterable().containsExactlyElementsOf(written);
    }

    @Test
    void filteringByTypeReturnsEveryEntryOfThoseTypes() {
        writeSampleEntries(ENTRY_COUNT);
        assertThat(trace.only(Marked.class)).isEmpty();
        for (int i = 0; i < 300; i++) {
            var what =
                    switch (i % 3) {
                        case 0 -> new Numbered(i);
                        case 1 -> new Named("no. " + i);
                        default -> new Timed(i);
                    };
            trace.append(
                    new Trace.Entry(
                            trace.size(), new SimTime(3L * ENTRY_COUNT), "actor", what, i - 1));
        }

        assertThat(trace.only(Named.class))
                .hasSize(100)
                .containsExactlyElementsOf(entriesOfKind(Named.class));
        assertThat(trace.only(Marked.class))
                .hasSize(200)
                .containsExactlyElementsOf(entriesOfKind(Marked.class));
        assertThat(trace.only(Timed.class, Numbered.class))
                .hasSize(ENTRY_COUNT + 200)
                .doesNotContainAnyElementsOf(entriesOfKind(Named.class));
        assertThat(trace.all(Marked.class)).hasSize(200);
    }

    @Test
    void excludingATypeReturnsAllOtherEntries() {
        addEntry(0, new Named("first"));
        addEntry(0, new Numbered(1));
        assertThat(trace.except(Numbered.class)).extracting(Trace.Entry::index).containsExactly(0);

        addEntry(0, new Timed(2));
        addEntry(1, new Numbered(3));
        addEntry(1, new Named("last"));
        assertThat(trace.except(Numbered.class))
                .extracting(Trace.Entry::index)
                .containsExactly(0, 2, 4);
        assertThat(trace.except(Marked.class))
                .extracting(Trace.Entry::index)
                .containsExactlyElementsOf(
                        trace.stream()
                                .filter(entry -> !(entry.what() instanceof Marked))
                                .map(Trace.Entry::index)
                                .toList());
    }

    @Test
    void lastAtTimeOfReturnsTheLastEntryWithTheSameTime() {
        addEntry(0, new Numbered(0));
        addEntry(7, new Numbered(1));
        addEntry(7, new Numbered(2));
        addEntry(8, new Numbered(3));

        assertThat(trace.lastAtTimeOf(trace.get(0)).index()).isZero();
        assertThat(trace.lastAtTimeOf(trace.get(1)).index()).isEqualTo(2);
        assertThat(trace.lastAtTimeOf(trace.get(3)).index()).isEqualTo(3);
    }

    private void addEntry(long time, Observation what) {
        trace.append(
                new Trace.Entry(trace.size(), new SimTime(time), "actor", what, Trace.NO_CAUSE));
    }

    private List<Trace.Entry> entriesOfKind(Class<?> kind) {
        return trace.stream().filter(entry -> kind.isInstance(entry.what())).toList();
    }

    @Test
    void equalObservationsShareOneInstance() {
        writeSampleEntries(5);
        assertThat(trace.get(ENTRY_COUNT - 1).what()).isSameAs(trace.get(ENTRY_COUNT - 6).what());
        assertThat(trace.get(ENTRY_COUNT - 2).what())
                .isNotEqualTo(trace.get(ENTRY_COUNT - 1).what());
    }
}
