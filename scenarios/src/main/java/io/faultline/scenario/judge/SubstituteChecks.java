package io.faultline.scenario.judge;

import io.faultline.kernel.Trace;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.substitute.Substitute;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalInt;

/// Names the hosts that run a substitute, and keeps a substitute's limitations from being reported
/// as bugs of the application.
public final class SubstituteChecks {

    private SubstituteChecks() {}

    /// Adds a check for each substitute. After an unsupported request the application ran against a
    /// server that behaved unlike the real one, so only violations observed before it stand.
    public static void apply(Trace trace, List<Judgement> judgements) {
        var checks = new LinkedHashMap<String, Judgement>();
        Trace.Entry first = null;
        var substitutes = Substitute.values();
        for (var entry : trace.only(Printed.class)) {
            var line = ((Printed) entry.what()).line();
            for (int i = 0; line.startsWith("Faultline") && i < substitutes.length; i++) {
                var known = checks.get(entry.actor());
                if (known == null && line.equals(substitutes[i].banner())) {
                    checks.put(entry.actor(), supported(entry.actor(), substitutes[i]));
                } else if (known != null
                        && known.answer() == Answer.HELD
                        && line.startsWith(substitutes[i].refusal())) {
                    checks.put(entry.actor(), unsupported(known.name(), line, entry));
                    first = first == null ? entry : first;
                }
            }
        }
        if (first != null) {
            var refusal = first;
            judgements.replaceAll(judgement -> excuse(judgement, refusal));
        }
        judgements.addAll(checks.values());
    }

    private static Judgement supported(String host, Substitute substitute) {
        return new Judgement(
                substitute.check(host), Concern.COVERAGE, Answer.HELD, substitute.notice(host));
    }

    /// Not a matter of coverage, so that allowing vacuous runs does not turn it green.
    private static Judgement unsupported(String name, String line, Trace.Entry entry) {
        return new Judgement(
                name,
                Concern.COMPLETION,
                Answer.INCONCLUSIVE,
                line + " (a limitation of Faultline)",
                OptionalInt.of(entry.index()));
    }

    private static Judgement excuse(Judgement judgement, Trace.Entry refusal) {
        return judgement.answer() == Answer.VIOLATED
                        && judgement.witness().orElse(Integer.MAX_VALUE) >= refusal.index()
                ? new Judgement(
                        judgement.name(),
                        judgement.concern(),
                        Answer.INCONCLUSIVE,
                        "not tested because %s refused an unsupported request at %s: %s"
                                .formatted(refusal.actor(), refusal.time(), judgement.remark()))
                : judgement;
    }
}
