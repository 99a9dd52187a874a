package io.faultline.scenario.worker;

import io.faultline.kernel.Progress;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.SynchronousQueue;

/// The main class of a worker JVM (see [WorkerJvm]). Reads serialised jobs and interrupts from
/// standard input, executes one job at a time, and writes progress and results to standard output.
public final class JobMain {

    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(200);

    private final WorkerSerialization.Out toParent;
    private final SynchronousQueue<WorkerJob<?>> jobs = new SynchronousQueue<>();
    private volatile SimulationHandle runningSimulation;

    /// Applies to the whole job, which may repeat its simulation.
    private volatile boolean isInterrupted;

    /// The message with which the parent JVM interrupts the current job.
    enum Interrupt {
        NOW
    }

    /// The message that announces the end of a job, before a result that may be slow to send.
    enum Finished {
        NOW
    }

    /// The message with the state of the current simulation.
    record Status(Progress progress, String startingHosts) {}

    /// The result of a job: a value or an exception.
    ///
    /// @param isLastJob whether the JVM should get no more jobs
    record Done(Object outcome, boolean isException, boolean isLastJob) {

        @SuppressWarnings("unchecked") // The parent knows the result type of its job.
        <T> T value() {
            if (isException) {
                throw (RuntimeException) outcome;
            }
            return (T) outcome;
        }
    }

    private JobMain(WorkerSerialization.Out toParent) {
        this.toParent = toParent;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        var out = new FileOutputStream(FileDescriptor.out);
        System.setOut(System.err); // Other output must not corrupt the stream of results.
        var answers = new WorkerSerialization.Out(new BufferedOutputStream(out));
        answers.flush();
        // Ctrl-C and timeout(1) signal a whole process group. The parent JVM interrupts the job,
        // and ends this JVM by closing its input.
        SignalHandlers.handle("INT", () -> {});
        SignalHandlers.handle("TERM", () -> {});
        var main = new JobMain(answers);
        startThread("jobs", main::readParentMessages);
        startThread("progress", main::reportProgressPeriodically);
        while (true) {
            main.executeJob(main.jobs.take());
        }
    }

    /// Starts a real OS thread. Where the JDK runs in virtual time, thread builders create a
    /// different kind of thread, which must not contend with programs for a monitor.
    private static void startThread(String name, Runnable task) {
        var thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }

    private void executeJob(WorkerJob<?> job) throws IOException {
        Done done;
        try {
            done =
                    new Done(
                            job.run(this::onSimulationStarted),
                            false,
                            job.requiresJvmReplacement());
        } catch (RuntimeException | Error e) {
            done = new Done(WorkerSerialization.toSendable(e), true, true);
        }
        synchronized (this) { // No progress may be sent after the result.
            runningSimulation = null;
            toParent.send(Finished.NOW);
            toParent.send(done);
        }
    }

    private void onSimulationStarted(SimulationHandle simulation) {
        runningSimulation = simulation;
        if (isInterrupted) {
            simulation.interrupt();
        }
        sendProgress();
    }

    /// Reads the parent JVM's messages, and exits when the parent closes the stream.
    private void readParentMessages() {
        try (var in = new WorkerSerialization.In(new BufferedInputStream(System.in))) {
            while (true) {
                var said = in.readObject();
                if (said instanceof WorkerJob<?> job) {
                    isInterrupted = false;
                    jobs.put(job);
                } else if (runningSimulation != null) {
                    isInterrupted = true;
                    if (runningSimulation instanceof SimulationHandle simulation) {
                        simulation.interrupt();
                    }
                }
            }
        } catch (IOException | ClassNotFoundException | InterruptedException e) {
            System.exit(0);
        }
    }

    private void reportProgressPeriodically() {
        try {
            while (true) {
                Thread.sleep(PROGRESS_INTERVAL);
                sendProgress();
            }
        } catch (InterruptedException e) {
            // Only JVM shutdown interrupts this thread.
        }
    }

    private synchronized void sendProgress() {
        try {
            if (runningSimulation != null) {
                toParent.send(
                        new Status(
                                runningSimulation.progress(), runningSimulation.startingHosts()));
            }
        } catch (IOException e) {
            System.exit(0); // The parent has exited.
        }
    }
}
