package io.faultline.jdk;

import java.util.Map;

/// What a machine is to a [GuestJvm] that runs on it in virtual time: a processor, a clock, chance.
///
/// The JDK calls it on the thread of the run, in an event of the run, and the thread of the program
/// stands still meanwhile. So nothing here may wait.
public interface Platform {

    /// What clocks show when a run begins, the first day of 2026, in nanoseconds since 1970.
    long BEGINNING = 1_767_225_600_000_000_000L;

    /// The environment variable that names the file to which the Antithesis SDK writes.
    String SDK_VARIABLE = "ANTITHESIS_SDK_LOCAL_OUTPUT";

    /// The device to which it writes unless that variable is set.
    String SDK_DEVICE = "/dev/antithesis";

    /// What the clock has counted, in nanoseconds: it never goes back. The origin differs between
    /// hosts and between boots.
    long nanoTime();

    /// What the clock shows, in nanoseconds since 1970.
    long epochNanos();

    /// 64 bits of chance, which the seed of the run decides.
    long chance();

    /// The running thread has kept the processor busy for so long.
    void work(long nanos);

    /// A thread could run: has it run now or a little later, as the seed decides.
    void ready(Step step);

    /// What a thread does until it waits next.
    interface Step {

        void run();

        /// Why it will not end, for people: asked by another thread every two seconds, in real
        /// time. Null if it may.
        String obstacle();
    }

    /// How many steps of its code a thread makes until the seed interrupts it, so that others run
    /// in between; less than none if it never does.
    int stepsUntilInterruption();

    /// The running thread is about to wait where the JDK cannot take it off its thread of the
    /// operating system, since a class is being initialised or native code has called it.
    Stay stay();

    /// A wait that keeps a thread of the operating system.
    interface Stay {

        /// Waits, while others run.
        void await();

        /// Has it go on.
        void end();
    }

    /// Has a thread run when the clock has counted so much more.
    ///
    /// @return calls it off
    Runnable after(long nanos, Step step);

    /// The name of the machine, by which others find it.
    String hostName();

    /// The system properties that the program was given, or that differ from those of the JVM.
    Map<String, String> properties();

    /// Its environment variables.
    Map<String, String> environment();

    /// The native code that it may use.
    NativeCode nativeCode();

    /// Its network.
    Sockets sockets();

    /// The text of the program's own `/etc/hosts`; empty if it has none.
    String hostsFile();

    /// Its files; null if it sees those of the real machine.
    Folder folder();

    /// The disk on which these are; null if there are none.
    Disk disk();

    /// The program has written to its standard output, or to that for errors.
    void print(byte[] text, boolean isError);

    /// The program has written to the output of the Antithesis SDK.
    void sdkOutput(byte[] text);

    /// A thread has not caught an exception, or an assertion has failed.
    ///
    /// @param exception its class and message
    /// @param stack its stack trace, with those of its causes
    void failed(String thread, String exception, String stack, boolean isAssertion);

    /// A wait has returned without a reason, for the first time at this line of the program.
    void wokeSpuriously(String thread, String location);

    /// The program does what cannot be done in virtual time: ends the run.
    ///
    /// @param why for people
    void refuse(String why);

    /// The program has shown that it needs a feature that was refused with an exception.
    ///
    /// @param reason what was refused and the remedy, as a predicate of the host's name
    /// @param isFatal whether a thread or the process ends because of it
    void needed(String reason, boolean isFatal);

    /// Code of the JDK or of Faultline has failed to link: ends the run with an internal error.
    void breakDown(LinkageError error);

    /// The last thread is over that is no daemon, or the program has said that it ends.
    void ended(int status);
}
