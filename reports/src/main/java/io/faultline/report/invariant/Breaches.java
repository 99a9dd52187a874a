package io.faultline.report.invariant;

import io.faultline.kernel.Trace;
import io.faultline.report.invariant.history.Anomaly;
import io.faultline.report.verdict.Answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The places where an invariant does not hold, as they are found.
public final class Breaches {

    private final List<Violation> found = new ArrayList<>();
    private Supplier<List<Violation>> whole = List::of;
    private Answer answer = Answer.HELD;
    private String finding;
    private Optional<Anomaly> anomaly = Optional.empty();

    /// An observation breaks it.
    ///
    /// @param sentence what is wrong, without a full stop, with `%s` for each of the parts
    void add(Trace.Entry entry, String sentence, Object... parts) {
        found.add(new Violation(entry, sentence.formatted(parts)));
    }

    /// Those that are only looked for when the run has been read.
    void inWhole(Supplier<List<Violation>> whole) {
        this.whole = whole;
    }

    /// Says what it means if there is none.
    ///
    /// @param answer that it holds, or that nothing is known of it
    void orElse(Answer answer, String finding) {
        this.answer = answer;
        this.finding = finding;
    }

    /// The first of them is an anomaly in the client history.
    void beginWith(Anomaly first) {
        anomaly = Optional.of(first);
    }

    Optional<Anomaly> anomaly() {
        return anomaly;
    }

    /// In order of the trace.
    List<Violation> found() {
        found.addAll(whole.get());
        whole = List::of;
        found.sort(Comparator.comparingInt(Violation::entry));
        return found;
    }

    /// What it means that there is none.
    Answer answer() {
        return answer;
    }

    /// Why.
    ///
    /// @param usual what there is to say of most invariants
    String finding(String usual) {
        return finding == null ? usual : finding;
    }
}
