package io.faultline.client;

import java.time.Duration;

/// A test workload for a distributed queue, implemented with the client of the service under test.
/// Each job must go to exactly one client; the expectation `linearizable` checks that none was lost
/// or delivered twice.
public interface Queue {

    /// @throws Exception unless the service has acknowledged it
    void put(String job) throws Exception;

    /// @return the next job, which no other client gets; an empty string if there is none
    /// @throws Exception unless the service has responded
    String take() throws Exception;

    /// Puts uniquely named jobs into a queue in a loop, for as long as the program runs.
    ///
    /// @param name the same for all clients that use this queue
    /// @param pause the time between two jobs
    static void fill(String name, Duration pause, Queue queue) throws InterruptedException {
        var writer = Calls.newIncarnationName();
        for (int i = 1; true; i++) {
            var job = writer + "-" + i;
            Calls.make(
                    "add " + name + " " + job,
                    () -> {
                        queue.put(job);
                        return "";
                    });
            Pacing.sleep(pause);
        }
    }

    /// Takes jobs in a loop, for as long as the program runs.
    ///
    /// @param pause the time between two jobs
    static void drain(String name, Duration pause, Queue queue) throws InterruptedException {
        while (true) {
            Calls.make("take " + name, queue::take);
            Pacing.sleep(pause);
        }
    }
}
