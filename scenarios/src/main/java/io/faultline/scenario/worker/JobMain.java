package io.faultline.scenario.worker;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.SynchronousQueue;

/// The program of a [WorkerJvm]: it reads jobs from its standard input, and writes what comes of
/// them to its standard output.
final class JobMain {

    private static final Duration PERIOD = Duration.ofMillis(200);

    private final Wire.Out answers;
    private final SynchronousQueue<Job<?>> jobs = new SynchronousQueue<>();
    private volatile Running running;

    /// Applies to the whole job, which may repeat its simulation.
    private volatile boolean isInterrupted;

    /// What the other side may say during a job.
    enum Interrupt {
        NOW
    }

    /// Said before what has come of a job, which may take long to send.
    enum Finished {
        NOW
    }

    /// What has come of a job: a value, or what was thrown.
    ///
    /// @param isLast whether the JVM should get no more jobs
    record Done(Object what, boolean isThrown, boolean isLast) {

        @SuppressWarnings("unchecked") // The other side knows what it has asked for.
        <T> T value() {
            if (isThrown) {
                throw (RuntimeException) what;
            }
            return (T) what;
        }
    }

    private JobMain(Wire.Out answers) {
        this.answers = answers;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        var out = new FileOutputStream(FileDescriptor.out);
        System.setOut(
                System.err); // Whatever else is printed here must not get between the answers.
        var answers = Wire.to(new BufferedOutputStream(out));
        answers.flush();
        // Ctrl-C and timeout(1) signal a whole process group. The other side interrupts the job,
        // and ends this JVM by closing its input.
        Signals.handle("INT", () -> {});
        Signals.handle("TERM", () -> {});
        var main = new JobMain(answers);
        start("jobs", main::listen);
        start("progress", main::report);
        while (true) {
            main.work(main.jobs.take());
        }
    }

    /// Starts a thread of the operating system. Where the JDK is in virtual time, builders make
    /// others, which must not meet programs at a monitor.
    private static void start(String name, Runnable task) {
        var thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }

    private void work(Job<?> job) throws IOException {
        Done done;
        try {
            done = new Done(job.run(this::watch), false, job.hasSpentJvm());
        } catch (RuntimeException | Error e) {
            done = new Done(Wire.sendable(e), true, true);
        }
        synchronized (this) { // after which nothing is said of its progress
            running = null;
            answers.send(Finished.NOW);
            answers.send(done);
        }
    }

    private void watch(Running simulation) {
        running = simulation;
        if (isInterrupted) {
            simulation.interrupt();
        }
        sayHowFar();
    }

    /// Takes what the other side says, and ends with it.
    private void listen() {
        try (var in = Wire.from(new BufferedInputStream(System.in))) {
            while (true) {
                var said = in.readObject();
                if (said instanceof Job<?> job) {
                    isInterrupted = false;
                    jobs.put(job);
                } else if (running != null) {
                    isInterrupted = true;
                    if (running instanceof Running simulation) {
                        simulation.interrupt();
                    }
                }
            }
        } catch (IOException | ClassNotFoundException | InterruptedException e) {
            System.exit(0);
        }
    }

    private void report() {
        try {
            while (true) {
                Thread.sleep(PERIOD);
                sayHowFar();
            }
        } catch (InterruptedException e) {
            // Nothing interrupts it but the end.
        }
    }

    private synchronized void sayHowFar() {
        try {
            if (running != null) {
                answers.send(running.progress());
            }
        } catch (IOException e) {
            System.exit(0); // The other side has ended.
        }
    }
}
