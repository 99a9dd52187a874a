package io.faultline.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/// A test workload for a read/write register, such as a map entry, a row or a file, implemented
/// with the client of the service under test. The expectation `linearizable` checks the history of
/// reads and writes.
public interface Register {

    /// @return the value; an empty string if there is none
    /// @throws Exception unless the service has responded
    String read() throws Exception;

    /// @throws Exception unless the service has acknowledged it
    void write(String value) throws Exception;

    /// Reads or writes a register at random in a loop, for as long as the program runs.
    ///
    /// @param name the same for all clients that use this register
    /// @param pause the time between two calls
    static void use(String name, Duration pause, Register register) throws InterruptedException {
        var writer = Calls.newIncarnationName();
        for (int i = 1; true; i++) {
            if (ThreadLocalRandom.current().nextBoolean()) {
                Calls.make("read " + name, register::read);
            } else {
                var value = writer + "-" + i;
                Calls.make(
                        "write " + name + " " + value,
                        () -> {
                            register.write(value);
                            return "";
                        });
            }
            Pacing.sleep(pause);
        }
    }
}
