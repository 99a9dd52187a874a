package io.faultline.scenario.judge;

import io.faultline.jdk.GuestReport.RequestUnsupported;
import io.faultline.jdk.GuestReport.SubstituteStarted;
import io.faultline.kernel.Annotation;
import io.faultline.kernel.Trace;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Note;
import io.faultline.scenario.SystemUnderTest;
import io.faultline.substitute.Substitute;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Reports the use of substitutes, which are Faultline's built-in stand-ins for real servers and
/// libraries such as RocksDB. Each host that runs one gets a note in the verdict, and a request
/// that a substitute does not support makes the run inconclusive.
public final class SubstituteChecks {

    private SubstituteChecks() {}

    /// A substitute on a host, and the first request that it refused.
    private record Use(
            String host,
            Substitute substitute,
            Optional<Annotation<RequestUnsupported>> firstRefusal) {}

    /// Returns an inconclusive result for each substitute that refused a request.
    public static List<Judgement> judgeRefusedRequests(Trace trace) {
        return findUses(trace).stream()
                .flatMap(use -> use.firstRefusal.map(it -> inconclusiveResultFor(use, it)).stream())
                .toList();
    }

    static List<Note> notes(Trace trace, SystemUnderTest system) {
        return findUses(trace).stream()
                .map(it ->
                        ServerNotes.whySubstituted(system, it.host)
                                .map(why ->
                                        new Note(
                                                Note.FALLBACK_TOPIC,
                                                it.substitute.substitutionNotice(it.host)
                                                        + ": "
                                                        + why))
                                .orElseGet(() ->
                                        new Note(
                                                "substitute",
                                                it.substitute.substitutionNotice(it.host))))
                .toList();
    }

    private static Collection<Use> findUses(Trace trace) {
        var refusals = Annotation.in(trace, RequestUnsupported.class);
        var uses = new LinkedHashMap<String, Use>();
        for (var start : Annotation.in(trace, SubstituteStarted.class)) {
            var host = start.entry().actor();
            var substitute = Substitute.valueOf(start.value().substitute());
            var refusal = refusals.stream().filter(it -> it.entry().actor().equals(host));
            uses.putIfAbsent(host, new Use(host, substitute, refusal.findFirst()));
        }
        return uses.values();
    }

    static Optional<Limitation> firstRefusal(Trace trace) {
        return judgeRefusedRequests(trace).stream()
                .min(Comparator.comparingInt(check -> check.witness().getAsInt()))
                .map(check -> new Limitation(check, trace.get(check.witness().getAsInt()).time()));
    }

    private static Judgement inconclusiveResultFor(
            Use use, Annotation<RequestUnsupported> refusal) {
        var kind =
                use.substitute == Substitute.ROCKSDB
                        ? CheckKind.SUPPORTED_ROCKSDB_CALLS
                        : CheckKind.SUPPORTED_REQUESTS;
        return new Judgement(
                kind.idWithKey(use.host),
                Concern.COMPLETION,
                Answer.INCONCLUSIVE,
                refusal.value().message() + " (a limitation of Faultline)",
                OptionalInt.of(refusal.entry().index()));
    }
}
