package io.faultline.scenario.judge;

import io.faultline.kernel.Trace;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckId;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.substitute.Substitute;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Names the hosts that run a substitute, and finds the requests that one does not support.
public final class SubstituteChecks {

    private SubstituteChecks() {}

    /// Returns a check for each substitute.
    public static List<Judgement> of(Trace trace) {
        var checks = new LinkedHashMap<String, Judgement>();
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
                    checks.put(entry.actor(), unsupported(known.check(), line, entry));
                }
            }
        }
        return List.copyOf(checks.values());
    }

    static Optional<Limitation> firstRefusal(Trace trace) {
        return of(trace).stream()
                .filter(check -> check.witness().isPresent())
                .min(Comparator.comparingInt(check -> check.witness().getAsInt()))
                .map(check -> new Limitation(check, trace.get(check.witness().getAsInt()).time()));
    }

    private static Judgement supported(String host, Substitute substitute) {
        return new Judgement(
                (substitute == Substitute.ROCKSDB
                                ? CheckKind.SUPPORTED_ROCKSDB_CALLS
                                : CheckKind.SUPPORTED_REQUESTS)
                        .of(host),
                Concern.COVERAGE,
                Answer.HELD,
                substitute.notice(host));
    }

    private static Judgement unsupported(CheckId check, String line, Trace.Entry entry) {
        return new Judgement(
                check,
                Concern.COMPLETION,
                Answer.INCONCLUSIVE,
                line + " (a limitation of Faultline)",
                OptionalInt.of(entry.index()));
    }
}
