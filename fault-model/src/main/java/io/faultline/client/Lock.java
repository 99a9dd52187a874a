package io.faultline.client;

import java.time.Duration;

/// A lock that a service gives to one client at a time. The expectation `linearizable` judges
/// whether two had it at once. A client that ends loses it.
public interface Lock {

    /// Waits until this client has the lock.
    ///
    /// @throws Exception unless it has it
    void acquire() throws Exception;

    /// Gives it back.
    void release() throws Exception;

    /// Acquires and releases a lock again and again, for as long as the program runs.
    ///
    /// @param name the same for all clients that want this lock
    /// @param held how long it is held, and not wanted after that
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
