package io.faultline.report.course;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Trace;
import io.faultline.model.history.Requests;
import io.faultline.report.invariant.history.ClientHistory;
import io.faultline.report.invariant.history.Servers;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// What is the case in a run, as far as it has been read.
///
/// A run is read once for all who want to know something of it. They say [of which
/// observations][#on] they want to be told, and ask what is known then, such as the [#truth]. That
/// is worked out once, before they are told, and only if one of them asks for it. All of them ask
/// before the first observation is [read][#read].
public final class Course {

    private static final Comparator<Reader> BY_TURN = Comparator.comparingInt(Reader::turn);

    @SuppressWarnings({"unchecked", "rawtypes"}) // nothing is in it
    private static final BiConsumer<Trace.Entry, Observation>[] NOBODY = new BiConsumer[0];

    private final Supplier<Trace> trace;
    private final Predicate<Class<?>> expected;
    private final Servers servers;
    private final Requests requests;
    private final Map<Class<?>, Object> known = new HashMap<>();
    private final Map<Class<?>, List<Reader>> readers = new HashMap<>();
    private final Map<Class<?>, BiConsumer<Trace.Entry, Observation>[]> concerned = new HashMap<>();
    private final Map<Class<?>, BiConsumer<Trace.Entry, Observation>[]> concernedByOthers =
            new HashMap<>();
    private final List<Runnable> afterwards = new ArrayList<>();
    private boolean isLearning;
    private int joined;
    private Trace.Entry last;
    private int read;
    private ClientHistory clientHistory;

    /// @param turn who is told first
    /// @param ofAll whether it is also told what is set [Aside]
    private record Reader(int turn, boolean ofAll, BiConsumer<Trace.Entry, Observation> reader) {}

    /// @param trace of a run that is over, as a member sees it
    public Course(Trace trace) {
        this(trace, Servers.UNDECLARED, Requests.NONE);
    }

    /// @param servers the hosts whose output is no part of the [#clientHistory]
    /// @param requests those behind its calls
    public Course(Trace trace, Servers servers, Requests requests) {
        this(() -> trace, trace.has(Aside.class) ? _ -> true : trace::has, servers, requests);
    }

    /// @param expected whether there can be observations of a kind
    private Course(
            Supplier<Trace> trace,
            Predicate<Class<?>> expected,
            Servers servers,
            Requests requests) {
        this.requests = requests;
        this.servers = servers;
        this.trace = trace;
        this.expected = expected;
    }

    /// As one authority sees a run.
    ///
    /// @param trace of a run, which may go on
    public static Course as(Authority authority, Trace trace) {
        return as(authority, trace, Servers.UNDECLARED);
    }

    /// @param servers the hosts whose output is no part of the [#clientHistory]
    public static Course as(Authority authority, Trace trace, Servers servers) {
        return new Course(new Reading(trace, authority)::trace, _ -> true, servers, Requests.NONE);
    }

    /// The trace of the run, as far as it has gone.
    public Trace trace() {
        return trace.get();
    }

    /// The calls of the run's clients. All readers share them; they are read again only if the run
    /// has continued.
    public ClientHistory clientHistory() {
        if (clientHistory == null || clientHistory.entries() != trace().size()) {
            clientHistory = ClientHistory.of(trace(), servers, requests);
        }
        return clientHistory;
    }

    /// Whether there may be observations of a kind.
    ///
    /// @param kind a class of observations, or what several have in common
    public boolean has(Class<?> kind) {
        return expected.test(kind);
    }

    /// Has a reader told of some observations.
    @FunctionalInterface
    public interface On<O> {
        /// Tells a reader of them, one after the other.
        void then(BiConsumer<Trace.Entry, O> reader);
    }

    /// Each observation of a kind.
    ///
    /// @param kind a class of observations, or what several have in common
    public <O> On<O> on(Class<O> kind) {
        return reader -> join(kind, false, reader);
    }

    /// As [#on], with the beliefs and decisions of all controllers.
    public <O> On<O> onAll(Class<O> kind) {
        return reader -> join(kind, true, reader);
    }

    @SuppressWarnings("unchecked") // it is told of no others
    private <O> void join(Class<O> kind, boolean ofAll, BiConsumer<Trace.Entry, O> reader) {
        if (read > 0) {
            throw new IllegalStateException(
                    "a reader of %s has missed %s observations".formatted(kind, read));
        }
        if (!has(kind)) {
            return;
        }
        int turn = isLearning ? joined++ - Integer.MAX_VALUE : joined++;
        readers.computeIfAbsent(kind, _ -> new ArrayList<>())
                .add(new Reader(turn, ofAll, (BiConsumer<Trace.Entry, Observation>) reader));
    }

    /// Has something done when all that happens at this instant has happened, and before anything
    /// else is read.
    public void afterwards(Runnable it) {
        afterwards.add(it);
    }

    /// What comes after all that happens at this instant, if the run goes on.
    public Optional<Trace.Entry> next() {
        int next = last == null ? 0 : trace().lastAtTimeOf(last).index() + 1;
        return next < trace().size() ? Optional.of(trace().get(next)) : Optional.empty();
    }

    /// Reads on, to where the run is. What no reader asked for is passed over.
    public void read() {
        readUntil(trace().size());
    }

    /// Reads on, to what comes before an entry.
    ///
    /// @param end the index of the entry
    public void readUntil(int end) {
        int from = read;
        read = Math.max(read, end);
        if (readers.isEmpty()) {
            return;
        }
        // Most observations are of the same kind as the one before.
        Class<?> type = null;
        var those = NOBODY;
        for (var entry : trace().from(from, this::concerns)) {
            if (entry.index() >= end) {
                break;
            }
            if (!afterwards.isEmpty() && last != null && entry.time().isAfter(last.time())) {
                settle();
            }
            last = entry;
            var what = entry.what();
            if (what instanceof Aside(var inside)) {
                tell(
                        concernedByOthers.computeIfAbsent(inside.getClass(), this::all),
                        entry,
                        inside);
                continue;
            }
            if (what.getClass() != type) {
                type = what.getClass();
                those = concerned.get(type);
            }
            tell(those, entry, what);
        }
        settle();
    }

    private boolean concerns(Class<?> type) {
        return type == Aside.class
                ? readers.values().stream().flatMap(List::stream).anyMatch(Reader::ofAll)
                : concerned.computeIfAbsent(type, this::ofOne).length > 0;
    }

    private static void tell(
            BiConsumer<Trace.Entry, Observation>[] those, Trace.Entry entry, Observation what) {
        for (var it : those) {
            it.accept(entry, what);
        }
    }

    private void settle() {
        for (int i = 0; i < afterwards.size(); i++) {
            afterwards.get(i).run();
        }
        afterwards.clear();
    }

    private BiConsumer<Trace.Entry, Observation>[] ofOne(Class<?> type) {
        return those(type, false);
    }

    private BiConsumer<Trace.Entry, Observation>[] all(Class<?> type) {
        return those(type, true);
    }

    /// Who is told of observations of a type, in their turn.
    ///
    /// @param areAside whether these are set [Aside]
    private BiConsumer<Trace.Entry, Observation>[] those(Class<?> type, boolean areAside) {
        var those = new ArrayList<Reader>();
        for (var of : readers.entrySet()) {
            if (of.getKey().isAssignableFrom(type)) {
                for (var it : of.getValue()) {
                    if (it.ofAll || !areAside) {
                        those.add(it);
                    }
                }
            }
        }
        those.sort(BY_TURN);
        var told = Arrays.copyOf(NOBODY, those.size());
        for (int i = 0; i < told.length; i++) {
            told[i] = those.get(i).reader;
        }
        return told;
    }

    /// What is known of one thing.
    private <K> K known(Class<K> kind, Function<Course, K> begin) {
        if (!known.containsKey(kind)) {
            boolean before = isLearning;
            isLearning = true;
            known.put(kind, begin.apply(this));
            isLearning = before;
        }
        return kind.cast(known.get(kind));
    }

    /// Who is out in truth, and since when.
    public Truth truth() {
        return known(Truth.class, Truth::new);
    }

    /// What the controller believes of the partitions.
    public Belief belief() {
        return known(Belief.class, Belief::new);
    }

    /// Which members lead, and which believe that they do.
    public Leaders leaders() {
        return known(Leaders.class, Leaders::new);
    }

    /// Who serves which bucket.
    public Buckets buckets() {
        return known(Buckets.class, Buckets::new);
    }

    /// What each handler believes.
    public Handlers handlers() {
        return known(Handlers.class, Handlers::new);
    }

    /// Which peers go on without which others.
    public Separations separations() {
        return known(Separations.class, Separations::new);
    }

    /// Which failures were unnecessary.
    public Comebacks comebacks() {
        return known(Comebacks.class, Comebacks::new);
    }

    /// Where partitions are.
    public Whereabouts whereabouts() {
        return known(Whereabouts.class, Whereabouts::new);
    }
}
