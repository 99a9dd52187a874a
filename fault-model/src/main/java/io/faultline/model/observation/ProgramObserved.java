package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.TRUTH;

import io.faultline.model.Definition;
import io.faultline.model.observation.Observed.OfPart;

/// What is observed of programs that run as they are. The actor of the entry is the program.
public sealed interface ProgramObserved extends OfPart {

    /// @param start how often it has, the first time being 1
    @Definition("a program starts; `start` counts how often")
    @Sentence(about = TRUTH, value = "starts[start=1?:, for the {start}. time]")
    record ProgramStarted(int start) implements ProgramObserved {}

    /// @param code its exit code
    @Definition("a program ends by itself, with exit code `code`")
    @Sentence(about = TRUTH, value = "ends by itself, with exit code {code}")
    record ProgramExited(int code) implements ProgramObserved {}

    /// @param error whether it was to the output for errors
    @Definition(
            "a program has printed the line `line`; `error` says whether to its output for errors")
    record Printed(String line, boolean error) implements ProgramObserved {

        @Override
        public String toString() {
            return line;
        }
    }

    /// @param thread its name
    /// @param why what it waits for or does, and where, for people
    @Definition(
            "a thread of a program has not got on for ten seconds; `why` says what it waits for")
    @Sentence(about = TRUTH, value = "does not get on: thread '{thread}' {why}")
    record ThreadStuck(String thread, String why) implements ProgramObserved {}

    @Definition("a thread that was stuck has got on, or is over")
    @Sentence(about = TRUTH, value = "gets on again with thread '{thread}'")
    record ThreadFreed(String thread) implements ProgramObserved {}

    @Definition(
            "thread `thread` of a program has not caught `exception`, whose stack trace is `stack`")
    @Sentence(about = TRUTH, value = "has an uncaught exception in thread '{thread}': {exception}")
    record UncaughtException(String thread, String exception, String stack)
            implements ProgramObserved {}

    @Definition(
            "an `assert` statement has failed in thread `thread` of a program, or the thread has"
                    + " not caught an `AssertionError`; `stack` is the stack trace of `exception`")
    @Sentence(about = TRUTH, value = "fails an assertion in thread '{thread}': {exception}")
    record AssertionFailed(String thread, String exception, String stack)
            implements ProgramObserved {}

    @Definition(
            "the threads `threads` of a program wait for each other's locks without a timeout;"
                    + " `stacks` has their stack traces")
    @Sentence(about = TRUTH, value = "has a lock cycle between the threads {threads}")
    record ThreadDeadlock(String threads, String stacks) implements ProgramObserved {}

    @Definition(
            "no thread of a program can ever run again: each waits for another one, without a"
                    + " timeout; `why` says where")
    @Sentence(about = TRUTH, value = "hangs: no thread can run again, and {why}")
    record ProgramHung(String why) implements ProgramObserved {}

    @Definition("the Antithesis SDK of a program has written the line of JSON `line`")
    record AntithesisOutput(String line) implements ProgramObserved {}

    @Definition("a program accepts connections to `port` from now on")
    @Sentence(about = TRUTH, value = "listens on port {port}")
    record PortOpened(int port) implements ProgramObserved {}

    @Definition("connections to `port` are accepted no longer")
    @Sentence(about = TRUTH, value = "listens on port {port} no longer")
    record PortClosed(int port) implements ProgramObserved {}
}
