package io.faultline.model.runtime;

import java.text.DecimalFormat;
import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

/// Small programs with one concurrency bug each. The first argument is `buggy` or `fixed`; the
/// others name the cases. It prints the name of each case whose result is wrong, then `done`.
final class ConcurrencyBugs {

    private static final int ROUNDS = 4;

    private final boolean isFixed;
    private final Object lock = new Object();
    private volatile boolean isWrong;
    private volatile int first;
    private volatile int second;

    private ConcurrencyBugs(boolean isFixed) {
        this.isFixed = isFixed;
    }

    public static void main(String[] arguments) throws InterruptedException {
        for (var name : List.of(arguments).subList(1, arguments.length)) {
            for (int round = 0; round < ROUNDS; round++) {
                var bugs = new ConcurrencyBugs(arguments[0].equals("fixed"));
                bugs.run(name);
                if (bugs.isWrong) {
                    System.out.println(name);
                    break;
                }
            }
        }
        System.out.println("done");
    }

    private void run(String name) throws InterruptedException {
        switch (name) {
            case "synchronized method" -> synchronizedMethod();
            case "synchronized block" -> synchronizedBlock();
            case "array" -> array();
            case "ArrayList" -> add(new ArrayList<>());
            case "LinkedList" -> add(new LinkedList<>());
            case "ArrayDeque" -> add(new ArrayDeque<>());
            case "PriorityQueue" -> add(new PriorityQueue<>());
            case "HashSet" -> add(new HashSet<>());
            case "LinkedHashSet" -> add(new LinkedHashSet<>());
            case "TreeSet" -> add(new TreeSet<>());
            case "HashMap" -> hashMap();
            case "BitSet" -> bitSet();
            case "StringBuilder" -> stringBuilder();
            case "SimpleDateFormat" -> dateFormat();
            case "DecimalFormat" -> decimalFormat();
            case "wait" -> monitorWait();
            case "park" -> park();
            case "long stall" -> longStall();
            case "many writers" -> manyWriters();
            case "early start" -> earlyStart();
            default -> throw new IllegalArgumentException(name);
        }
    }

    private void check(boolean holds) {
        if (!holds) {
            isWrong = true;
        }
    }

    /// Runs a task on several threads, and passes each its number.
    private void inParallel(int count, IntConsumer task) throws InterruptedException {
        var threads = new ArrayList<Thread>();
        for (int i = 0; i < count; i++) {
            int number = i;
            var thread = new Thread(() -> task.accept(number));
            thread.setUncaughtExceptionHandler((_, _) -> check(false));
            threads.add(thread);
            thread.start();
        }
        for (var thread : threads) {
            thread.join();
        }
    }

    /// The fix for most cases: a lock around the whole action.
    private void atomicIfFixed(Runnable action) {
        synchronized (isFixed ? lock : new Object()) {
            action.run();
        }
    }

    private void onTwoThreads(IntConsumer action) throws InterruptedException {
        inParallel(2, number -> atomicIfFixed(() -> action.accept(number)));
    }

    private static final class Seats {
        private int free = 1;

        synchronized int free() {
            return free;
        }

        synchronized void take() {
            free--;
        }
    }

    private void synchronizedMethod() throws InterruptedException {
        var seats = new Seats();
        onTwoThreads(_ -> {
            if (seats.free() > 0) {
                seats.take();
            }
        });
        check(seats.free() == 0);
    }

    private void synchronizedBlock() throws InterruptedException {
        var seats = new Seats();
        onTwoThreads(_ -> {
            int free;
            synchronized (seats) {
                free = seats.free;
            }
            synchronized (seats) {
                seats.free -= free;
            }
        });
        check(seats.free() == 0);
    }

    private void array() throws InterruptedException {
        var counts = new int[1];
        onTwoThreads(_ -> counts[0]++);
        check(counts[0] == 2);
    }

    private void add(Collection<Integer> shared) throws InterruptedException {
        onTwoThreads(number -> shared.add(number));
        check(shared.size() == 2 && shared.contains(0) && shared.contains(1));
    }

    private void hashMap() throws InterruptedException {
        var shared = new HashMap<Integer, Integer>();
        onTwoThreads(number -> shared.put(number, number));
        check(shared.size() == 2 && shared.containsKey(0) && shared.containsKey(1));
    }

    private void bitSet() throws InterruptedException {
        var shared = new BitSet();
        onTwoThreads(number -> shared.set(number));
        check(shared.cardinality() == 2);
    }

    private void stringBuilder() throws InterruptedException {
        var shared = new StringBuilder();
        onTwoThreads(_ -> shared.append("ab"));
        check(shared.toString().equals("abab"));
    }

    private void dateFormat() throws InterruptedException {
        var shared = new SimpleDateFormat("yyyy-MM-dd");
        onTwoThreads(day ->
                check(shared.format(new Date(day * 86_400_000L)).equals("1970-01-0" + (day + 1))));
    }

    private void decimalFormat() throws InterruptedException {
        var shared = new DecimalFormat("0.0");
        onTwoThreads(number -> {
            var parsed = shared.parse(number + ".5", new ParsePosition(0));
            check(parsed.doubleValue() == number + 0.5);
        });
    }

    private interface Wait {
        void run() throws InterruptedException;
    }

    /// Waits for `first` with `if`, or with `while` when fixed.
    private void awaitFirst(Wait wait) {
        try {
            for (boolean mayWait = true; mayWait && first == 0; mayWait = isFixed) {
                wait.run();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        check(first == 1);
    }

    private void monitorWait() throws InterruptedException {
        inParallel(
                2,
                number -> {
                    synchronized (lock) {
                        if (number == 0) {
                            awaitFirst(() -> lock.wait());
                        } else {
                            first = 1;
                            lock.notifyAll();
                        }
                    }
                });
    }

    private void park() throws InterruptedException {
        var waiter = new Thread(() -> awaitFirst(() -> LockSupport.park()));
        waiter.start();
        Thread.sleep(1);
        first = 1;
        LockSupport.unpark(waiter);
        waiter.join();
    }

    /// A reader validates a value with an 8-bit version. That fails only if it stalls while the
    /// writer makes all of its 256 updates.
    private void longStall() throws InterruptedException {
        int mask = isFixed ? -1 : 0xFF;
        inParallel(
                2,
                number -> {
                    if (number == 0) {
                        int version = first;
                        int later = first;
                        check(later == version || (later & mask) != (version & mask));
                    } else {
                        for (int i = 0; i < 256; i++) {
                            first++;
                        }
                    }
                });
    }

    /// Sixty threads publish the same value, but set its flag too early. The reader, which starts
    /// last, notices only if none of them has finished.
    private void manyWriters() throws InterruptedException {
        inParallel(
                61,
                number -> {
                    if (number == 60) {
                        check(first == 0 || second == 1);
                    } else if (isFixed) {
                        second = 1;
                        first = 1;
                    } else {
                        first = 1;
                        second = 1;
                    }
                });
    }

    /// A thread is started too early, and fails if it finishes a long computation before its
    /// parent's next statement.
    @SuppressWarnings("PMD.UnusedAssignment") // The child reads it.
    private void earlyStart() throws InterruptedException {
        var finished = new AtomicBoolean();
        var child =
                new Thread(() -> {
                    for (int i = 0; i < 100; i++) {
                        second++;
                    }
                    finished.set(first == 1);
                });
        first = isFixed ? 1 : 0;
        child.start();
        first = 1;
        child.join();
        check(finished.get());
    }
}
