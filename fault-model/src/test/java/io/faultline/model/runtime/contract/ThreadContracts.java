package io.faultline.model.runtime.contract;

import static io.faultline.model.runtime.contract.Contracts.attempt;
import static io.faultline.model.runtime.contract.Contracts.say;
import static io.faultline.model.runtime.contract.Contracts.start;
import static io.faultline.model.runtime.contract.Contracts.timed;

import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

class ThreadContracts {

    static void sleepsByUnits() throws Exception {
        say(timed(() -> TimeUnit.MILLISECONDS.sleep(300)));
        say(timed(() -> Thread.sleep(Duration.ofMillis(200))));
        say(timed(() -> Thread.sleep(0)));
    }

    static void aSleepThatIsInterruptedEndsAndForgetsIt() throws Exception {
        var sleeper =
                start(() -> {
                    try {
                        Thread.sleep(10_000);
                    } catch (InterruptedException e) {
                        say(e.getMessage() + " " + Thread.currentThread().isInterrupted());
                    }
                });
        Thread.sleep(100);
        sleeper.interrupt();
        say(timed(sleeper::join));
    }

    static void anInterruptBeforeASleepEndsItAtOnce() throws Exception {
        Thread.currentThread().interrupt();
        say(timed(() -> attempt(() -> Thread.sleep(1000))));
        say(Thread.interrupted());
    }

    static void parkingTakesOnePermitOnly() throws Exception {
        LockSupport.unpark(Thread.currentThread());
        LockSupport.unpark(Thread.currentThread());
        say(timed(LockSupport::park));
        say(timed(() -> LockSupport.parkNanos(200_000_000)));
    }

    static void anInterruptEndsAParkAndStays() throws Exception {
        var parked =
                start(() -> {
                    LockSupport.park();
                    say(Thread.currentThread().isInterrupted());
                    LockSupport.park();
                    say(Thread.interrupted());
                });
        Thread.sleep(100);
        parked.interrupt();
        parked.join();
    }

    static void joinWaitsForSoLong() throws Exception {
        var thread = start(() -> Thread.sleep(300));
        say(timed(() -> thread.join(100)));
        say(thread.isAlive());
        say(thread.join(Duration.ofSeconds(5)));
        say(thread.getState());
    }

    static void statesOfAThread() throws Exception {
        var lock = new Object();
        var thread =
                new Thread(() -> {
                    synchronized (lock) {
                        attempt(() -> lock.wait());
                        attempt(() -> lock.wait(10_000));
                        attempt(() -> Thread.sleep(100));
                    }
                });
        say(thread.getState());
        synchronized (lock) {
            thread.start();
            Thread.sleep(100);
            say(thread.getState());
        }
        Thread.sleep(100);
        say(thread.getState());
        synchronized (lock) {
            lock.notifyAll();
        }
        Thread.sleep(100);
        say(thread.getState());
        synchronized (lock) {
            lock.notifyAll();
        }
        Thread.sleep(50);
        say(thread.getState());
        thread.join();
        say(thread.getState());
    }

    @SuppressWarnings("PMD.AvoidThreadGroup") // It is what is tried.
    static void namesNumbersAndGroups() throws Exception {
        say(Thread.currentThread().getName() + " " + Thread.currentThread().getPriority());
        var first = new Thread(() -> say(Thread.currentThread().getName()));
        first.start();
        first.join();
        say(new Thread().getName());
        say(new Thread("mine").getName() + " " + new Thread("mine").isDaemon());
        say(Thread.currentThread().getThreadGroup().getName());
        var group = new ThreadGroup("workers");
        group.setMaxPriority(3);
        var member = new Thread(group, () -> {});
        say(
                member.getThreadGroup().getName()
                        + " "
                        + member.getPriority()
                        + " "
                        + member.isVirtual());
    }

    static void aDaemonIsInheritedAndCannotChangeLater() throws Exception {
        var daemon =
                new Thread(() -> {
                    say(new Thread().isDaemon());
                    attempt(() -> Thread.currentThread().setDaemon(false));
                });
        daemon.setDaemon(true);
        daemon.start();
        daemon.join();
    }

    static void aThreadStartsOnce() throws Exception {
        var thread = start(() -> {});
        thread.join();
        attempt(thread::start);
    }

    @SuppressWarnings("PMD.AvoidThreadGroup") // It is what is tried.
    static void whatNothingCatchesGoesToTheNearestHandler() throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, e) -> say("default " + e.getMessage()));
        var plain =
                new Thread(() -> {
                    throw new IllegalStateException("one");
                });
        plain.start();
        plain.join();
        var own =
                new Thread(() -> {
                    throw new IllegalStateException("two");
                });
        own.setUncaughtExceptionHandler((thread, e) -> say("own " + e.getMessage()));
        own.start();
        own.join();
        var group =
                new ThreadGroup("group") {
                    @Override
                    public void uncaughtException(Thread thread, Throwable e) {
                        say("group " + e.getMessage());
                    }
                };
        var member =
                new Thread(
                        group,
                        () -> {
                            throw new IllegalStateException("three");
                        });
        member.start();
        member.join();
    }

    static void localsBelongToThreads() throws Exception {
        var local = ThreadLocal.withInitial(() -> "none");
        var inherited = new InheritableThreadLocal<String>();
        local.set("main");
        inherited.set("main");
        start(
                        () -> {
                            say(local.get() + " " + inherited.get());
                            inherited.set("child");
                        })
                .join();
        say(local.get() + " " + inherited.get());
        local.remove();
        say(local.get());
    }

    static void scopedValuesAreBoundWhereTheyAreCalled() throws Exception {
        var name = ScopedValue.<String>newInstance();
        ScopedValue.where(name, "outer")
                .run(() -> {
                    say(name.get());
                    ScopedValue.where(name, "inner").run(() -> say(name.get()));
                    say(name.get());
                    attempt(() -> start(() -> say(name.isBound())).join());
                });
        say(name.isBound());
    }

    @SuppressWarnings("PMD.AvoidThreadGroup") // It is what is tried.
    static void virtualThreadsAreVirtual() throws Exception {
        var thread =
                Thread.ofVirtual()
                        .name("v")
                        .unstarted(() -> say(Thread.currentThread().isVirtual()));
        say(
                thread.isDaemon()
                        + " "
                        + thread.getPriority()
                        + " "
                        + thread.getThreadGroup().getName());
        thread.start();
        thread.join();
        var slept = new AtomicInteger();
        say(
                timed(() -> {
                    try (var pool = Executors.newVirtualThreadPerTaskExecutor()) {
                        for (int i = 0; i < 1000; i++) {
                            pool.submit(() -> {
                                Thread.sleep(300);
                                return slept.incrementAndGet();
                            });
                        }
                    }
                }));
        say(slept);
    }

    static void buildersNameAndCount() throws Exception {
        var factory = Thread.ofPlatform().name("worker-", 5).daemon().priority(3).factory();
        for (int i = 0; i < 2; i++) {
            var thread = factory.newThread(() -> {});
            say(thread.getName() + " " + thread.isDaemon() + " " + thread.getPriority());
        }
    }

    static void aTimerRunsOneTaskAfterTheOther() throws Exception {
        var timer = new Timer("clock");
        var done = new CountDownLatch(4);
        long begin = System.nanoTime();
        timer.scheduleAtFixedRate(
                new TimerTask() {
                    @Override
                    public void run() {
                        say(
                                Contracts.tenths(System.nanoTime() - begin)
                                        + " "
                                        + Thread.currentThread().getName());
                        done.countDown();
                    }
                },
                100,
                200);
        done.await();
        timer.cancel();
        attempt(() ->
                timer.schedule(
                        new TimerTask() {
                            @Override
                            public void run() {}
                        },
                        1));
    }

    static void aTimerWhoseTaskThrowsIsOver() throws Exception {
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, e) -> say(thread.getName() + " " + e.getMessage()));
        var timer = new Timer("clock");
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        throw new IllegalStateException("oops");
                    }
                },
                50);
        Thread.sleep(200);
        attempt(() ->
                timer.schedule(
                        new TimerTask() {
                            @Override
                            public void run() {}
                        },
                        1));
    }

    @SuppressWarnings("PMD.EmptyControlStatement") // It is what is tried.
    static void aLoopThatOnlyWaitsForAFlagGoesOn() throws Exception {
        var flag = new boolean[1];
        var raised = new AtomicInteger();
        start(() -> {
            Thread.sleep(300);
            flag[0] = true;
            raised.set(1);
        });
        say(
                timed(() -> {
                    while (raised.get() == 0) {}
                }));
        say(flag[0]);
    }

    static void aLoopThatOnlyWaitsForTheClockGoesOn() throws Exception {
        long end = System.nanoTime() + 200_000_000;
        var others = new AtomicInteger();
        start(() -> {
            for (int i = 0; i < 3; i++) {
                Thread.sleep(50);
                others.incrementAndGet();
            }
        });
        while (System.nanoTime() < end) {
            Thread.onSpinWait();
        }
        say(others);
    }

    static void anInitialiserMayWaitForAnotherThread() throws Exception {
        say(timed(() -> say(Slow.VALUE)));
    }

    private static final class Slow {
        static final String VALUE = value();

        private static String value() {
            attempt(() -> Thread.sleep(100));
            return madeElsewhere().join();
        }
    }

    /// Not in the class that is initialised, or the other thread would wait for that for ever.
    private static CompletableFuture<String> madeElsewhere() {
        var made = new CompletableFuture<String>();
        start(() -> {
            Thread.sleep(200);
            made.complete("made");
        });
        return made;
    }

    static void holdsLockAndStackTraces() {
        var lock = new Object();
        synchronized (lock) {
            say(Thread.holdsLock(lock));
        }
        say(Thread.holdsLock(lock));
        say(Thread.currentThread().getStackTrace()[1].getMethodName());
    }
}
