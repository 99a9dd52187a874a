package io.faultline.client;

import java.time.Duration;

/// A test workload for a distributed lock, implemented with the client of the service under test.
/// The expectation `linearizable` checks that no two clients held the lock at once. A client that
/// terminates loses the lock.
public interface Lock {

    /// Blocks until this client holds the lock.
    ///
    /// @throws Exception if the lock was not acquired
    void acquire() throws Exception;

    /// Releases the lock.
    void release() throws Exception;

    /// Acquires and releases a lock in a loop, for as long as the program runs.
    ///
    /// @param name the same for all clients that use this lock
    /// @param held how long to hold the lock, and how long to pause after releasing it
    static void use(String name, Duration held, Lock lock) throws InterruptedException {
        while (true) {
            boolean isHeld =
                    Calls.make(
                            "acquire " + name,
                            () -> {
                                lock.acquire();
                                return "";
                            });
            Thread.sleep(held);
            if (isHeld) {
                Calls.make(
                        "release " + name,
                        () -> {
                            lock.release();
                            return "";
                        });
                Pacing.sleep(held);
            }
        }
    }
}
