package io.faultline.report.metric;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Trace;

import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A measurement that is being made: sees the entries of a trace one after the other, and can be
/// asked at any time what was found so far.
///
/// @param <M> what is found
public final class Accumulator<M extends Measurement> {

    private final Supplier<? extends M> found;
    private final Consumer<Trace.Entry> see;
    private final Set<Class<? extends Observation>> kinds;

    private Accumulator(
            Supplier<? extends M> found,
            Consumer<Trace.Entry> see,
            Set<Class<? extends Observation>> kinds) {
        this.found = found;
        this.see = see;
        this.kinds = kinds;
    }

    /// @param found what was found so far; it may be asked for again, when more was seen
    /// @param see looks at an entry
    /// @param kinds the kinds of observations that matter to it
    @SafeVarargs
    @SuppressWarnings("varargs") // they are read, and copied
    public static <M extends Measurement> Accumulator<M> of(
            Supplier<? extends M> found,
            Consumer<Trace.Entry> see,
            Class<? extends Observation>... kinds) {
        return new Accumulator<>(found, see, Set.of(kinds));
    }

    /// One that measures all anew whenever it is asked.
    static <M extends Measurement> Accumulator<M> anew(Supplier<? extends M> found) {
        return new Accumulator<>(found, _ -> {}, Set.of());
    }

    /// Has it see a run, as far as that is read.
    ///
    /// @return what was found so far
    Supplier<M> in(TagFilter filter) {
        for (var kind : kinds) {
            filter.course()
                    .on(kind)
                    .then((entry, _) -> {
                        if (filter.stated().contains(entry.time())) {
                            see.accept(entry);
                        }
                    });
        }
        return found::get;
    }

    /// What is found in a whole trace.
    public M over(Trace trace) {
        trace.only(kinds).forEach(see);
        return found.get();
    }
}
