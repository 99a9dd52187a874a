package io.faultline.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/// A value that clients read and write: an entry of a map, a row, a file. The expectation
/// `linearizable` judges whether each of them saw what the others had written.
public interface Register {

    /// @return the value; an empty text if there is none
    /// @throws Exception unless the service has answered
    String read() throws Exception;

    /// @throws Exception unless the service has acknowledged it
    void write(String value) throws Exception;

    /// Reads and writes a register in turn, as chance has it, for as long as the program runs.
    ///
    /// @param name the same for all clients that use this register
    /// @param pause between two calls
    static void use(String name, Duration pause, Register register) throws InterruptedException {
        var writer = Calls.newName();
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
