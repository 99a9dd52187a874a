package io.faultline.client;

import java.time.Duration;

/// A queue of jobs, each of which one client is to get. The expectation `linearizable` judges
/// whether one was lost, or came twice.
public interface Queue {

    /// @throws Exception unless the service has acknowledged it
    void put(String job) throws Exception;

    /// @return the next job, which is not given to others; an empty text if there is none
    /// @throws Exception unless the service has answered
    String take() throws Exception;

    /// Puts one job after the other into a queue, each with a new name, for as long as the program
    /// runs.
    ///
    /// @param name the same for all clients that use this queue
    /// @param pause between two jobs
    static void fill(String name, Duration pause, Queue queue) throws InterruptedException {
        var writer = Calls.newName();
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

    /// Takes one job after the other, for as long as the program runs.
    ///
    /// @param pause between two jobs
    static void drain(String name, Duration pause, Queue queue) throws InterruptedException {
        while (true) {
            Calls.make("take " + name, queue::take);
            Pacing.sleep(pause);
        }
    }
}
