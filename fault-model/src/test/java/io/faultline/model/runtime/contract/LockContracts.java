package io.faultline.model.runtime.contract;

import static io.faultline.model.runtime.contract.Contracts.attempt;
import static io.faultline.model.runtime.contract.Contracts.say;
import static io.faultline.model.runtime.contract.Contracts.start;
import static io.faultline.model.runtime.contract.Contracts.timed;

import java.util.ArrayList;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Exchanger;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;

class LockContracts {

    static void aMonitorIsForOneThread() throws Exception {
        var lock = new Object();
        var order = new ArrayList<String>();
        var other =
                new Thread(() -> {
                    synchronized (lock) {
                        order.add("other");
                    }
                });
        synchronized (lock) {
            other.start();
            Thread.sleep(100);
            order.add("first");
        }
        other.join();
        say(order);
    }

    @SuppressWarnings("PMD.UseNotifyAllInsteadOfNotify") // It is what is tried.
    static void waitGivesTheMonitorBackAndTakesItAgain() throws Exception {
        var lock = new Object();
        var waiter =
                start(() -> {
                    synchronized (lock) {
                        synchronized (lock) {
                            lock.wait();
                            say("notified, holds it " + Thread.holdsLock(lock));
                        }
                    }
                });
        Thread.sleep(50);
        synchronized (lock) {
            lock.notify();
            say("still mine");
        }
        waiter.join();
        attempt(lock::notify);
        say(
                timed(() -> {
                    synchronized (lock) {
                        lock.wait(200);
                    }
                }));
    }

    @SuppressWarnings("PMD.UseNotifyAllInsteadOfNotify") // It is what is tried.
    static void notifyWakesOneAndNotifyAllAll() throws Exception {
        var lock = new Object();
        var woken = new Semaphore(0);
        for (int i = 0; i < 3; i++) {
            var thread =
                    new Thread(() ->
                            attempt(() -> {
                                synchronized (lock) {
                                    lock.wait();
                                }
                                woken.release();
                            }));
            thread.start();
        }
        Thread.sleep(50);
        synchronized (lock) {
            lock.notify();
        }
        Thread.sleep(50);
        say(woken.availablePermits());
        synchronized (lock) {
            lock.notifyAll();
        }
        Thread.sleep(50);
        say(woken.availablePermits());
    }

    static void anInterruptedWaitThrowsWithTheMonitorHeld() throws Exception {
        var lock = new Object();
        var waiter =
                start(() -> {
                    synchronized (lock) {
                        try {
                            lock.wait();
                        } catch (InterruptedException e) {
                            say("interrupted " + Thread.holdsLock(lock));
                        }
                    }
                });
        Thread.sleep(50);
        waiter.interrupt();
        waiter.join();
    }

    static void aLockBelongsToItsThread() throws Exception {
        var lock = new ReentrantLock();
        start(lock::lock).join();
        say(lock.isLocked() + " " + lock.tryLock() + " " + lock.isHeldByCurrentThread());
        say(timed(() -> say(lock.tryLock(200, TimeUnit.MILLISECONDS))));
        attempt(lock::unlock);
    }

    static void aLockCanBeTakenAgainAndIsGivenBackAsOften() throws Exception {
        var lock = new ReentrantLock(true);
        lock.lock();
        lock.lock();
        say(lock.getHoldCount());
        lock.unlock();
        start(() -> say(lock.tryLock())).join();
        lock.unlock();
        start(() -> say(lock.tryLock())).join();
    }

    static void whoWaitsForALockCanBeInterrupted() throws Exception {
        var lock = new ReentrantLock();
        lock.lock();
        var interruptible = start(lock::lockInterruptibly);
        var patient =
                start(() -> {
                    lock.lock();
                    say("got it, interrupted " + Thread.currentThread().isInterrupted());
                    lock.unlock();
                });
        Thread.sleep(50);
        say(lock.getQueueLength());
        interruptible.interrupt();
        patient.interrupt();
        interruptible.join();
        lock.unlock();
        patient.join();
    }

    static void aFairLockGoesByTheOrderOfArrival() throws Exception {
        var lock = new ReentrantLock(true);
        lock.lock();
        var threads = new ArrayList<Thread>();
        for (int i = 0; i < 4; i++) {
            int number = i;
            threads.add(
                    start(() -> {
                        lock.lock();
                        say(number);
                        lock.unlock();
                    }));
            Thread.sleep(30);
        }
        lock.unlock();
        for (var thread : threads) {
            thread.join();
        }
    }

    static void conditionsHaveLinesOfTheirOwn() throws Exception {
        var lock = new ReentrantLock();
        var full = lock.newCondition();
        var empty = lock.newCondition();
        start(() -> {
            lock.lock();
            full.await();
            say("full");
            lock.unlock();
        });
        start(() -> {
            lock.lock();
            say(empty.await(100, TimeUnit.MILLISECONDS));
            lock.unlock();
        });
        Thread.sleep(50);
        lock.lock();
        full.signal();
        lock.unlock();
        Thread.sleep(150);
        attempt(full::signal);
    }

    static void readersShareAndWritersDoNot() throws Exception {
        var lock = new ReentrantReadWriteLock();
        say(
                timed(() -> {
                    var readers = new ArrayList<Thread>();
                    for (int i = 0; i < 5; i++) {
                        readers.add(
                                start(() -> {
                                    lock.readLock().lock();
                                    Thread.sleep(200);
                                    lock.readLock().unlock();
                                }));
                    }
                    for (var reader : readers) {
                        reader.join();
                    }
                }));
        lock.readLock().lock();
        say(lock.writeLock().tryLock() + " " + lock.getReadLockCount());
        lock.readLock().unlock();
        lock.writeLock().lock();
        lock.readLock().lock();
        lock.writeLock().unlock();
        say(lock.getReadLockCount() + " " + lock.isWriteLocked());
    }

    static void aStampIsValidUntilSomeoneWrites() throws Exception {
        var lock = new StampedLock();
        long seen = lock.tryOptimisticRead();
        say(lock.validate(seen));
        long written = lock.writeLock();
        start(() -> say(timed(() -> say(lock.tryReadLock(200, TimeUnit.MILLISECONDS) != 0))))
                .join();
        var late = start(() -> say(timed(() -> say(lock.tryWriteLock(5, TimeUnit.SECONDS) != 0))));
        Thread.sleep(100);
        lock.unlockWrite(written);
        late.join();
        say(lock.validate(seen));
    }

    static void aSemaphoreCounts() throws Exception {
        var semaphore = new Semaphore(2, true);
        semaphore.acquire(2);
        say(semaphore.tryAcquire());
        start(() -> say(timed(() -> semaphore.acquire())));
        Thread.sleep(200);
        semaphore.release();
        Thread.sleep(100);
        say(semaphore.availablePermits() + " " + semaphore.drainPermits());
    }

    static void aLatchOpensOnce() throws Exception {
        var latch = new CountDownLatch(2);
        say(latch.await(100, TimeUnit.MILLISECONDS));
        start(latch::countDown);
        start(latch::countDown);
        latch.await();
        say(latch.getCount());
    }

    static void aBarrierWaitsForAllAndBreaks() throws Exception {
        var barrier = new CyclicBarrier(3, () -> say("all are here"));
        for (int round = 0; round < 2; round++) {
            start(barrier::await);
            start(barrier::await);
            barrier.await();
        }
        Thread.sleep(50);
        start(() -> {
            try {
                barrier.await();
            } catch (BrokenBarrierException e) {
                Thread.sleep(50);
                say("broken");
            }
        });
        Thread.sleep(50);
        try {
            barrier.await(100, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            say("late " + barrier.isBroken());
        }
        Thread.sleep(100);
    }

    static void aPhaserCountsPhases() throws Exception {
        var phaser = new Phaser(1);
        for (int i = 0; i < 2; i++) {
            phaser.register();
            start(() -> {
                phaser.arriveAndAwaitAdvance();
                phaser.arriveAndDeregister();
            });
        }
        say(phaser.arriveAndAwaitAdvance());
        say(phaser.arriveAndAwaitAdvance());
        say(phaser.getRegisteredParties());
        say(phaser.arriveAndDeregister() + " " + phaser.isTerminated());
    }

    static void anExchangerSwaps() throws Exception {
        var exchanger = new Exchanger<String>();
        var got = new String[1];
        var other = start(() -> got[0] = exchanger.exchange("from other"));
        other.join(100);
        say("main has " + exchanger.exchange("from main"));
        other.join();
        say("other has " + got[0]);
        attempt(() -> exchanger.exchange("nobody", 100, TimeUnit.MILLISECONDS));
    }

    static void locksOfOnesOwn() throws Exception {
        var mutex = new Mutex();
        mutex.acquire(1);
        var waiter = start(() -> say(timed(() -> mutex.acquire(1))));
        Thread.sleep(200);
        mutex.release(1);
        waiter.join();
    }

    private static final class Mutex extends AbstractQueuedSynchronizer {
        @java.io.Serial private static final long serialVersionUID = 1;

        @Override
        protected boolean tryAcquire(int ignored) {
            return compareAndSetState(0, 1);
        }

        @Override
        protected boolean tryRelease(int ignored) {
            setState(0);
            return true;
        }
    }
}
