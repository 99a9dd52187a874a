package io.faultline.report.verdict;

import io.faultline.report.text.Printable;

/// A guess that something is wrong, which only the user can confirm. It fails a run only if the
/// scenario forbids every finding.
///
/// @param name the same in all seeds that have it, such as `acquire of node has stopped`
/// @param sentence with the figures of one run, without a full stop
/// @param check the line under `expect` that would state it as a check
public record Hint(String name, String sentence, String check) {

    public Hint {
        name = Printable.sanitize(name);
        sentence = Printable.sanitize(sentence);
        check = Printable.sanitize(check);
    }

    /// Its result under `never: [anything]`.
    public Judgement asViolation() {
        return new Judgement(
                CheckKind.NEVER.idWithKey(name), Concern.LIVENESS, Answer.VIOLATED, sentence);
    }
}
