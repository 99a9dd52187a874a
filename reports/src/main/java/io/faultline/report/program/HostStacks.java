package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/// The thread dumps of all hosts at one time. Threads of a host with identical stacks are grouped.
///
/// @param hosts sorted by name
public record HostStacks(SimTime time, List<Host> hosts) {

    /// The characters of all frames together, shared equally among the hosts.
    private static final int MAX_TOTAL_CHARACTERS = 800_000;

    private static final int MAX_FRAMES = 256;
    private static final int MAX_THREAD_NAMES = 3;

    /// @param state `up`, `paused` or `down`
    /// @param omitted the number of threads whose stacks did not fit
    public record Host(String name, String state, List<Stack> stacks, int omitted) {

        /// For example `up, 12 threads`.
        String summary() {
            int threads = omitted + stacks.stream().mapToInt(Stack::count).sum();
            return state
                    + ", "
                    + (threads == 0 ? "not running" : Quantity.count(threads, "thread"));
        }
    }

    /// @param threads the names of the oldest threads that have this stack
    /// @param count the number of threads that have it
    /// @param state the name of their [Thread.State]
    /// @param frames frames and locks, innermost first
    public record Stack(List<String> threads, int count, String state, List<String> frames) {

        private static final List<String> JDK_PREFIXES = List.of("at java.", "at jdk.", "at sun.");

        /// The stack of one thread.
        public static Stack of(String thread, Thread.State state, List<String> frames) {
            return new Stack(List.of(thread), 1, state.name(), frames);
        }

        private Stack merge(Stack same) {
            var names =
                    Stream.concat(threads.stream(), same.threads.stream()).limit(MAX_THREAD_NAMES);
            return new Stack(names.toList(), count + same.count, state, frames);
        }

        private Stack printable() {
            var shown =
                    new ArrayList<>(
                            frames.stream().limit(MAX_FRAMES).map(Excerpts::truncateLine).toList());
            if (frames.size() > MAX_FRAMES) {
                shown.add("… and " + Quantity.count(frames.size() - MAX_FRAMES) + " more");
            }
            return new Stack(
                    threads.stream().map(Excerpts::truncateLine).toList(), count, state, shown);
        }

        /// Whether a frame belongs to the program or one of its libraries.
        private static boolean isApplicationFrame(String frame) {
            return frame.startsWith("at ") && JDK_PREFIXES.stream().noneMatch(frame::startsWith);
        }

        /// Whether its threads wait for a lock, or hold one for which others wait.
        boolean isContended(List<Stack> others) {
            return waitsForLock() || others.stream().anyMatch(other -> other.waitsFor(this));
        }

        private boolean waitsFor(Stack owner) {
            return waitsForLock()
                    && owner.threads.stream()
                            .anyMatch(
                                    name -> frames.getFirst().endsWith(" held by \"" + name + '"'));
        }

        boolean waitsForLock() {
            return !frames.isEmpty() && frames.getFirst().startsWith("- waiting to lock");
        }

        /// The main thread is the most telling, and idle pool threads are the least.
        private int displayRank() {
            if (threads.contains("main")) {
                return 0;
            }
            return frames.stream().anyMatch(Stack::isApplicationFrame) ? 1 : 2;
        }

        /// For example `"a", "b", "c" and 7 more: WAITING`.
        String title() {
            var names = String.join(", ", threads.stream().map(it -> '"' + it + '"').toList());
            int more = count - threads.size();
            return names
                    + (more == 0 ? "" : " and " + Quantity.count(more) + " more")
                    + ": "
                    + state;
        }

        /// The innermost frame outside the JDK and the JDK method that it calls, or else the
        /// innermost frame.
        String location() {
            var calls = frames.stream().filter(frame -> frame.startsWith("at ")).toList();
            int own = (int) calls.stream().takeWhile(frame -> !isApplicationFrame(frame)).count();
            if (own == 0 || own == calls.size()) {
                return calls.isEmpty() ? "" : calls.getFirst();
            }
            var called = calls.get(own - 1);
            int start = Math.max(called.indexOf('/'), called.indexOf(' ')) + 1;
            int end = called.lastIndexOf('(');
            return (end > start ? "in " + called.substring(start, end) + " " : "") + calls.get(own);
        }
    }

    /// Groups, sorts and bounds the stacks of hosts that list each thread separately.
    public static HostStacks withGroupedStacks(SimTime time, List<Host> hosts) {
        int budget = MAX_TOTAL_CHARACTERS / Math.max(1, hosts.size());
        return new HostStacks(
                time, hosts.stream().map(host -> withGroupedStacks(host, budget)).toList());
    }

    private static Host withGroupedStacks(Host host, int budget) {
        var groups = new LinkedHashMap<List<Object>, Stack>();
        host.stacks()
                .forEach(it -> groups.merge(List.of(it.state(), it.frames()), it, Stack::merge));
        var all = List.copyOf(groups.values());
        var waiting = all.stream().filter(Stack::waitsForLock).toList();
        var order =
                Comparator.comparing((Stack it) -> !it.isContended(waiting))
                        .thenComparingInt(Stack::displayRank);
        var kept = new ArrayList<Stack>();
        int left = budget;
        int omitted = 0;
        for (var group : all.stream().sorted(order).toList()) {
            var stack = group.printable();
            int size =
                    stack.title().length() + stack.frames().stream().mapToInt(String::length).sum();
            if (size <= left) {
                left -= size;
                kept.add(stack);
            } else {
                omitted += stack.count();
            }
        }
        return new Host(host.name(), host.state(), kept, omitted);
    }
}
