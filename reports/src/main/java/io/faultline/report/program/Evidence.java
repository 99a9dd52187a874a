package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.invariant.history.ClientCall.Status;
import io.faultline.report.text.Quantity;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The diagnostic context of one failed check in a run of real programs: the event or client
/// operations that show the violation (the witness), and the relevant log lines, faults and
/// threads. `result.json` stores it, so `explain` needs no rerun. All text is printable, and all
/// lists are bounded.
///
/// @param check the name of the check
/// @param finding its result, in a sentence
/// @param time when it failed; the end of the run if no single event shows the failure
/// @param focus the likely time of the cause; long lists keep the items closest to it
/// @param witness the log line or event that failed the check, unless operations show the failure
/// @param causes the events that lead most directly to the failure
/// @param suspects the log records that most likely show the cause, in order of rank
/// @param passingRuns the number of passing runs by which they are ranked
/// @param operations the client operations that contradict each other, or that wrote a value
/// @param concurrentFaults the faults that were closest to these operations
/// @param values the lost, duplicated or stale values
/// @param requests the attempts of the writes of these values, and the transactions that mention
///   them
/// @param mentions the log lines of all hosts that contain one of the values
/// @param losses the faults during the missing writes, and the crashes that followed them
/// @param replicas how many of the missing writes each server has
/// @param faults the faults that began before the failure and took effect
/// @param warnings exceptions and warnings between the first fault and the failure
/// @param threads the stack traces of failed threads, and the known deadlocks, hangs and stalls
/// @param discarded the disk writes that crashes discarded before the failure
/// @param roles the roles that hosts had before the failure
/// @param related a warning of the failing host, after the lines that led to it on another host
/// @param identifier the word that connects the related lines
/// @param dump the threads of all hosts, if the failure may be a hang and no earlier evidence has
///   the same dump
/// @param load the load before and during an outage, unless earlier evidence has it
/// @param progress what entities last achieved before a violation of liveness
/// @param cycle the steps that they have repeated since
public record Evidence(
        String check,
        String finding,
        SimTime time,
        SimTime focus,
        Optional<Line> witness,
        Optional<Lines> causes,
        Optional<Lines> suspects,
        Optional<Integer> passingRuns,
        List<Operation> operations,
        List<Fault> concurrentFaults,
        List<String> values,
        Optional<Lines> requests,
        Lines mentions,
        Lines losses,
        Optional<Lines> replicas,
        Lines faults,
        Lines warnings,
        Lines threads,
        Optional<Lines> discarded,
        Optional<Lines> roles,
        Optional<Lines> related,
        Optional<String> identifier,
        Optional<HostStacks> dump,
        Optional<Lines> load,
        Optional<Lines> progress,
        Optional<Lines> cycle) {

    public static final String CYCLE_TITLE = "The cycle that repeats";

    /// @param entry its index in the trace
    /// @param host empty for a fault
    /// @param text has several lines if it includes a stack trace
    public record Line(int entry, SimTime time, String host, String text) {

        /// Appends the number of similar lines that this one represents.
        Line withSimilarCount(int others) {
            return others == 0
                    ? this
                    : withText(text + " (and " + Quantity.count(others) + " similar)");
        }

        Line withText(String other) {
            return new Line(entry, time, host, other);
        }
    }

    /// @param omitted how many more there are
    public record Lines(List<Line> lines, int omitted) {
        static final Lines NONE = new Lines(List.of(), 0);
    }

    /// @param to the end of the run if the operation was still pending
    /// @param witness whether its response failed the check
    public record Operation(
            String client, String text, SimTime from, SimTime to, Status status, boolean witness) {}

    /// @param to the end of the run if the fault never ended
    public record Fault(String text, SimTime from, SimTime to) {}

    /// A titled list of lines.
    record Section(String title, Lines content) {}

    /// The possible causes, which come first.
    Optional<Section> causesSection() {
        return causes.map(it -> new Section("Possible causes", it));
    }

    /// The suspects, which precede the operations.
    Optional<Section> suspectsSection() {
        var title =
                passingRuns.isPresent()
                        ? "Suspicious log lines, best first [passing runs that have them too]"
                        : "Suspicious log lines, best first";
        return suspects.map(it -> new Section(title, it));
    }

    /// The words to highlight.
    List<String> wordsToHighlight() {
        return Stream.concat(values.stream(), identifier.stream()).toList();
    }

    /// The lists that are not empty, in reading order.
    List<Section> nonEmptySections() {
        return List.of(
                        new Section("Last progress", progress.orElse(Lines.NONE)),
                        new Section(CYCLE_TITLE, cycle.orElse(Lines.NONE)),
                        new Section(LoadComparison.TITLE, load.orElse(Lines.NONE)),
                        new Section(WriteTrail.TITLE, requests.orElse(Lines.NONE)),
                        new Section("Last read of each server", replicas.orElse(Lines.NONE)),
                        new Section("Faults during and after the missing writes", losses),
                        new Section("Discarded by crashes", discarded.orElse(Lines.NONE)),
                        new Section(
                                "What led to the failing host's warning"
                                        + identifier.map(it -> " about " + it).orElse(""),
                                related.orElse(Lines.NONE)),
                        new Section("Lines that mention " + String.join(" or ", values), mentions),
                        new Section("Threads", threads),
                        new Section("Faults before the failure", faults),
                        new Section("Roles", roles.orElse(Lines.NONE)),
                        new Section(
                                faults.lines().isEmpty()
                                        ? "Exceptions and warnings before the failure"
                                        : "Exceptions and warnings since the first fault",
                                warnings))
                .stream()
                .filter(section -> !section.content().lines().isEmpty())
                .toList();
    }
}
