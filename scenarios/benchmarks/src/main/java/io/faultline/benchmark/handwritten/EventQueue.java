package io.faultline.benchmark.handwritten;

import umontreal.ssj.simevents.Event;
import umontreal.ssj.simevents.Simulator;
import umontreal.ssj.simevents.eventlist.Henriksen;

import java.util.PriorityQueue;

/// Runs actions in the order of their virtual times, which are nanoseconds.
public interface EventQueue {
    long now();

    void after(long delay, Runnable action);

    void runUntil(long end);

    /// On the JDK's `PriorityQueue`.
    final class Heap implements EventQueue {
        private final PriorityQueue<Due> queue = new PriorityQueue<>();
        private long now;
        private long sequence;

        private record Due(long time, long sequence, Runnable action) implements Comparable<Due> {
            @Override
            public int compareTo(Due other) {
                return time != other.time
                        ? Long.compare(time, other.time)
                        : Long.compare(sequence, other.sequence);
            }
        }

        @Override
        public long now() {
            return now;
        }

        @Override
        public void after(long delay, Runnable action) {
            queue.add(new Due(now + delay, sequence++, action));
        }

        @Override
        public void runUntil(long end) {
            while (!queue.isEmpty() && queue.peek().time <= end) {
                var due = queue.remove();
                now = due.time;
                due.action.run();
            }
        }
    }

    /// On SSJ, with its fastest event list for these workloads.
    final class Ssj implements EventQueue {
        private final Simulator simulator = new Simulator(new Henriksen());

        public Ssj() {
            simulator.init();
        }

        @Override
        public long now() {
            return (long) simulator.time();
        }

        @Override
        public void after(long delay, Runnable action) {
            new Event(simulator) {
                @Override
                public void actions() {
                    action.run();
                }
            }.schedule(delay);
        }

        @Override
        public void runUntil(long end) {
            after(end - now(), simulator::stop);
            simulator.start();
        }
    }
}
