package io.faultline.report.diagnosis;

import io.faultline.kernel.Observation;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.Observed.ActionTaken;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.OperationCompleted;
import io.faultline.model.observation.RequestObserved;
import io.faultline.model.observation.RequestObserved.RequestAnswered;
import io.faultline.report.course.Course;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// How many operations were completed, second by second, against the usual: the time before the
/// first fault. Where clients are actors, what counts is how many requests they had an answer to in
/// time. A second is *low* if it has less than 90 % of the mean of the usual ones, and is more than
/// three of their standard deviations below it.
///
/// Where so little is asked for that chance leaves no second to be low, longer windows take the
/// place of seconds.
///
/// Where the load changes, the usual is what was done under the load with which the run ends, when
/// it was there first. If it never was before the first fault, a higher one stands for it, in
/// proportion. After a peak of load nothing else has to go wrong for a system to be worse off than
/// before, so the peak counts as a fault does.
///
/// @param usual what the others are compared with
/// @param counts of every whole window of the run
/// @param limit below what a window is low
/// @param settled from when on clients want as much as at the end
public record Throughput(Usual usual, List<Integer> counts, double limit, SimTime settled) {

    /// In seconds; each is a multiple of the first.
    private static final List<Integer> WINDOWS = List.of(1, 2, 5, 10, 20, 30, 60);

    static final double SHARE = 0.9;
    private static final double DEVIATIONS = 3;
    private static final int LEAST_USUAL = 3;

    /// Windows before anything went wrong.
    ///
    /// @param seconds how long each is
    /// @param from the first of them, counted from 0
    /// @param counts how much was done in each
    /// @param share how much clients want at the end, against then
    public record Usual(int seconds, int from, List<Integer> counts, double share) {

        public Usual {
            counts = List.copyOf(counts);
        }

        /// How much is done in a window under the load of the end.
        public double mean() {
            return share * counts.stream().mapToInt(count -> count).average().orElse(0);
        }

        /// Below what a window is low.
        public double limit() {
            return Math.min(SHARE * mean(), mean() - DEVIATIONS * Math.sqrt(variance()));
        }

        /// The variance of a window. If clients want less, chance leaves each request out or not.
        double variance() {
            double mean = mean();
            double variance =
                    counts.stream()
                            .mapToDouble(count -> (count - mean / share) * (count - mean / share))
                            .average()
                            .orElse(0);
            return share * share * variance + (1 - share) * mean;
        }

        /// The first window after them.
        public int end() {
            return from + counts.size();
        }

        /// How long one is.
        public Duration window() {
            return Duration.ofSeconds(seconds);
        }
    }

    public Throughput {
        counts = List.copyOf(counts);
    }

    /// What a run was like; nothing if there are fewer than three windows to compare with, after
    /// the very first, or so little was done in them that none could be low.
    public static Optional<Throughput> of(Trace trace, OfferedLoad offered, SimTime end) {
        var course = new Course(trace);
        var found = in(course, offered, end);
        course.read();
        return found.get();
    }

    /// As [#of], of a run that is over and is read afterwards.
    ///
    /// @return what was found when it is read
    public static Supplier<Optional<Throughput>> in(
            Course course, OfferedLoad offered, SimTime end) {
        var trace = course.trace();
        if (!trace.has(OperationCompleted.class) && !trace.has(RequestAnswered.class)) {
            return Optional::empty; // A run of many years may have done nothing in all of them.
        }
        var done = new Done(1, (int) (end.nanos() / nanos(1)));
        course.on(OperationCompleted.class).then(done::see);
        course.on(RequestObserved.class).then(done::see);
        return () -> of(done.counts(), firstFault(trace), offered.until(end));
    }

    private static Optional<Throughput> of(
            List<Integer> seconds, Optional<SimTime> first, OfferedLoad load) {
        if (seconds.stream().allMatch(done -> done == 0)) {
            return Optional.empty();
        }
        for (int window : WINDOWS) {
            var counts = inWindows(seconds, window);
            for (var stretch : comparable(load, first)) {
                var usual = usual(counts, window, stretch, load);
                if (usual.counts.size() >= LEAST_USUAL
                        && usual.end() <= counts.size()
                        && usual.limit() > 0) {
                    return Optional.of(
                            new Throughput(usual, counts, usual.limit(), load.last().from()));
                }
            }
        }
        return Optional.empty();
    }

    /// A time in which clients want the same all the time.
    private record Constant(SimTime from, SimTime to, double perSecond) {}

    /// The times before the first fault in which clients want as much as at the end, or more; those
    /// first that are closest to it, and of these the earliest. What comes after a change of the
    /// load alone, up to the end, is what is to be judged.
    private static List<Constant> comparable(OfferedLoad load, Optional<SimTime> firstFault) {
        var constant = new ArrayList<Constant>();
        var levels = load.levels();
        for (int i = 0; i < levels.size(); i++) {
            var level = levels.get(i);
            boolean isLast = i == levels.size() - 1;
            if (isLast && i > 0 && firstFault.isEmpty()) {
                break;
            }
            var end = isLast ? new SimTime(Long.MAX_VALUE) : levels.get(i + 1).from();
            var to = firstFault.filter(fault -> fault.isBefore(end)).orElse(end);
            if (to.isAfter(level.from()) && level.perSecond() >= load.last().perSecond()) {
                constant.add(new Constant(level.from(), to, level.perSecond()));
            }
        }
        constant.sort(Comparator.comparingDouble(Constant::perSecond));
        return constant;
    }

    /// The very first window of such a time does not count.
    private static Usual usual(List<Integer> counts, int window, Constant when, OfferedLoad load) {
        int from = (int) Math.ceilDiv(when.from.nanos(), nanos(window)) + 1;
        long to = Math.min(counts.size(), when.to.nanos() / nanos(window));
        return new Usual(
                window,
                from,
                from < to ? counts.subList(from, (int) to) : List.of(),
                when.perSecond == 0 ? 0 : load.last().perSecond() / when.perSecond);
    }

    private static long nanos(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }

    private static List<Integer> inWindows(List<Integer> seconds, int window) {
        var counts = new ArrayList<Integer>();
        for (int end = window; end <= seconds.size(); end += window) {
            int count = 0;
            for (int second : seconds.subList(end - window, end)) {
                count += second;
            }
            counts.add(count);
        }
        return counts;
    }

    /// How many operations were completed, or requests answered, in each of the first windows.
    ///
    /// @param window how long each is, in seconds
    public static List<Integer> counts(Trace trace, int window, int windows) {
        var done = new Done(window, windows);
        for (var entry : trace.only(OperationCompleted.class, RequestObserved.class)) {
            done.see(entry, entry.what());
        }
        return done.counts();
    }

    /// Counts what is done in the first windows of a run.
    private static final class Done {
        private final long length;
        private final int[] completed;
        private final int[] answered;
        private boolean isAsked;

        /// @param window how long each is, in seconds
        Done(int window, int windows) {
            length = nanos(window);
            completed = new int[windows];
            answered = new int[windows];
        }

        /// Observations that are neither operations nor requests are not for it.
        void see(Trace.Entry entry, Observation what) {
            boolean isCompleted = what instanceof OperationCompleted;
            isAsked |= !isCompleted;
            if (isCompleted || what instanceof RequestAnswered) {
                long which = entry.time().nanos() / length;
                if (which < completed.length) {
                    (isCompleted ? completed : answered)[(int) which]++;
                }
            }
        }

        List<Integer> counts() {
            return Arrays.stream(isAsked ? answered : completed).boxed().toList();
        }
    }

    /// When the first fault begins or is played, if one is.
    public static Optional<SimTime> firstFault(Trace trace) {
        for (var entry : trace.only(FaultInjected.class, ActionTaken.class)) {
            if (!(entry.what() instanceof ActionTaken action) || LastFault.isPlayed(action)) {
                return Optional.of(entry.time());
            }
        }
        return Optional.empty();
    }

    /// The same counts, of which only a fraction of the usual is expected.
    Throughput scaled(double fraction) {
        var less = new Usual(usual.seconds, usual.from, usual.counts, usual.share * fraction);
        return new Throughput(less, counts, less.limit(), settled);
    }

    /// How many whole windows the run has.
    public int windows() {
        return counts.size();
    }

    /// When a window begins.
    public SimTime begin(int window) {
        return SimTime.of(usual.window().multipliedBy(window));
    }

    /// The first window that begins then or later.
    public int firstFrom(SimTime time) {
        return Math.toIntExact(Math.ceilDiv(time.nanos(), usual.window().toNanos()));
    }

    /// Whether a window is low; there are none beyond the end.
    public boolean isLow(int window) {
        return window < counts.size() && counts.get(window) < limit;
    }
}
