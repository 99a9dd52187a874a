package io.faultline.report.diagnosis;

import io.faultline.kernel.SimTime;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// One piece of trouble that was found in a run.
///
/// @param diagnosis the name of its kind
/// @param subtype which variety of it; empty if there is only one
/// @param certainty whether all that makes it was found
/// @param from when it began
/// @param to when it ended, or the run did
/// @param witness the index in the trace of the observation with which it began
/// @param sentence what was found, without a full stop
/// @param certificate by what it can be checked
public record Finding(
        String diagnosis,
        String subtype,
        Certainty certainty,
        SimTime from,
        SimTime to,
        int witness,
        String sentence,
        Certificate certificate) {

    /// One that has no varieties, and of which all was found.
    Finding(
            String diagnosis,
            SimTime from,
            SimTime to,
            int witness,
            String sentence,
            Certificate certificate) {
        this(diagnosis, "", Certainty.FOUND, from, to, witness, sentence, certificate);
    }

    /// How much of its definition was met.
    public enum Certainty {
        /// All of it.
        FOUND,
        /// Not all of it, but enough for suspicion; a longer run would tell.
        SUSPECTED
    }

    /// Whether all that makes it was found.
    public boolean isCertain() {
        return certainty == Certainty.FOUND;
    }

    /// Its name, with that of its variety: `recovery-livelock{spinning}`.
    public String label() {
        return subtype.isEmpty() ? diagnosis : diagnosis + "{" + subtype + "}";
    }

    /// Whether it is what a label refers to: a kind, or a variety of one.
    public boolean is(String label) {
        return label.equals(diagnosis) || label.equals(label());
    }

    /// Those with which a run ends, and because of which it is no success unless its scenario says
    /// so; in the order of the catalogue.
    ///
    /// @param end when the run ended
    public static List<Finding> grave(List<Finding> findings, SimTime end) {
        return findings.stream()
                .filter(finding -> finding.isCertain() && finding.to.equals(end))
                .filter(finding -> finding.grave().isPresent())
                .toList();
    }

    private Optional<String> grave() {
        return Diagnosis.named(diagnosis).flatMap(kind -> kind.grave(this));
    }

    /// What happened, in plain words and without its subtype.
    public String summary() {
        return Diagnosis.named(diagnosis).map(kind -> kind.summary(this)).orElse(sentence);
    }

    /// The same, with the name of the controller that sees it so.
    Finding as(String who) {
        return new Finding(
                diagnosis,
                subtype,
                certainty,
                from,
                to,
                witness,
                sentence + ", as seen by " + who,
                certificate);
    }

    /// How long it lasted.
    public Duration length() {
        return to.since(from);
    }
}
