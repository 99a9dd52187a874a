package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.ProgramObserved.AssertionFailed;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramHung;
import io.faultline.model.observation.ProgramObserved.ThreadDeadlock;
import io.faultline.model.observation.ProgramObserved.ThreadStuck;
import io.faultline.model.observation.ProgramObserved.UncaughtException;
import io.faultline.report.invariant.history.Anomaly;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.program.Evidence.Fault;
import io.faultline.report.program.Evidence.Line;
import io.faultline.report.program.Evidence.Lines;
import io.faultline.report.program.Evidence.Operation;
import io.faultline.report.program.LogRecords.LogRecord;
import io.faultline.report.program.SuspectSearch.Period;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckId;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Verdict;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collects the [Evidence] that explains one failed check in a run of real programs. It determines
/// the operations, values and time involved, then scans the merged log of all hosts for related
/// lines, warnings and stalled threads.
final class EvidenceSearch {

    private static final int MAX_CHECKS = 5;
    private static final int MAX_OPERATIONS = 8;
    private static final int MAX_CONCURRENT_FAULTS = 3;
    private static final int MAX_FAULTS = 12;
    private static final int MAX_ROLE_LINES = 8;

    /// The weights of the log lines of hosts that a failure does not implicate.
    private static final double BYSTANDER_WEIGHT = 0.5;

    private static final double EXONERATED_WEIGHT = 0.25;

    private static final CheckId PROGRAMS_UP = CheckKind.EVENTUALLY.of("programs-up");

    /// A word that begins with a letter and contains a digit, such as `order-15`.
    private static final Pattern IDENTIFIER =
            Pattern.compile("(?<![\\w-])(?=[\\w-]*\\d)[A-Za-z][\\w-]{4,}");

    private final ProgramRun run;
    private final Judgement check;
    private final Optional<Anomaly> anomaly;
    private final Set<String> implicatedHosts;
    private final Optional<Trace.Entry> witness;
    private final Optional<HostStacks> dump;
    private final SimTime time;
    private final List<ClientCall> calls;
    private final Mentions mentions;
    private final SimTime focus;
    private final MentioningLines mentioningLines;
    private final WarningSummary warnings;
    private final BlockedThreads threads;
    private final List<ClientCall> lostWrites;
    private final ReplicaComparison replicas;
    private final SuspectSearch suspects;
    private final StartupBanners banners;
    private final SilentHosts silentHosts;
    private final Optional<Lines> writeTrail;
    private Optional<Line> witnessLine = Optional.empty();

    private EvidenceSearch(ProgramRun run, Judgement check) {
        this.run = run;
        this.check = check;
        anomaly = check.anomaly();
        implicatedHosts =
                check.hosts().stream().filter(run.hosts()::contains).collect(Collectors.toSet());
        witness =
                anomaly.map(Anomaly::entry)
                        .or(() -> check.witness().stream().boxed().findFirst())
                        .map(run.trace()::get);
        dump = dump();
        time =
                witness.map(Trace.Entry::time)
                        .or(() -> dump.map(HostStacks::time))
                        .orElse(run.end());
        calls = anomaly.map(this::callsOf).orElseGet(this::writesInLine);
        mentions = mentions();
        focus = focus();
        mentioningLines = new MentioningLines(mentions, focus, detectionTime());
        warnings = new WarningSummary(firstFault(), time, focus, implicatedHosts);
        threads = new BlockedThreads(run.trace(), time, witness.map(Trace.Entry::index));
        lostWrites = anomaly.map(it -> LostWrites.in(it, run)).orElse(List.of());
        replicas = ReplicaComparison.of(lostWrites, run);
        var operation = calls.isEmpty() ? firstFault() : run.time(calls.getFirst().begin());
        writeTrail = anomaly.flatMap(it -> WriteTrail.of(it, run));
        suspects =
                new SuspectSearch(
                        new Period(firstFault(), operation, completionTime()), hostWeights());
        banners =
                new StartupBanners(
                        run.trace(),
                        earlierFaults().map(InjectedFault::from).findFirst().orElse(time));
        silentHosts = new SilentHosts(run, time);
    }

    /// When the failure was complete. A request that was sent again has caused its duplicate long
    /// before a read reveals it.
    private SimTime completionTime() {
        boolean isResent =
                lostWrites.isEmpty()
                        && calls.stream()
                                .anyMatch(it ->
                                        run.history().attempts(it).size() > 1 && isDuplicated(it));
        return writeTrail
                .filter(it -> isResent && it.omitted() == 0)
                .map(it -> it.lines().getLast().time())
                .orElse(time);
    }

    private boolean isDuplicated(ClientCall write) {
        return calls.stream()
                .anyMatch(read ->
                        Collections.frequency(read.items(), write.writtenValue().orElse("")) > 1);
    }

    private Optional<Lines> causes() {
        var direct =
                witness.map(it -> new PossibleCauses(run, it)).stream()
                        .flatMap(it ->
                                Stream.of(it.eventsDuringCall(), it.valueOrigin(), it.crashes())
                                        .flatMap(lines -> lines));
        var lines =
                Stream.concat(
                                direct,
                                lostWrites.isEmpty() && anomaly.isPresent()
                                        ? Stream.empty()
                                        : silentHosts.lines())
                        .toList();
        return Optional.of(new Lines(lines, 0)).filter(_ -> !lines.isEmpty());
    }

    /// Clients mostly log symptoms, and a server that has all missing writes did not lose them.
    private ToDoubleFunction<String> hostWeights() {
        var clients = run.calls().stream().map(ClientCall::client).collect(Collectors.toSet());
        boolean areServersAccused = !clients.containsAll(implicatedHosts);
        return host -> {
            if (clients.contains(host)) {
                return EXONERATED_WEIGHT;
            }
            if (!areServersAccused || implicatedHosts.contains(host)) {
                return 1;
            }
            return lostWrites.isEmpty()
                    ? BYSTANDER_WEIGHT
                    : replicas.diverged() ? EXONERATED_WEIGHT : 1;
        };
    }

    /// The suspects for the earliest violation.
    static List<SuspectLine> suspects(ProgramRun run, Verdict verdict) {
        return searches(run, verdict, 1).stream()
                .flatMap(it -> it.suspects.suspects(true).stream())
                .toList();
    }

    private static List<EvidenceSearch> searches(ProgramRun run, Verdict verdict, int limit) {
        var searches =
                verdict.judgements().stream()
                        .filter(EvidenceSearch::hasEvidence)
                        .sorted(
                                Comparator.comparing(
                                                (Judgement it) -> it.answer() != Answer.VIOLATED)
                                        .thenComparingInt(
                                                it -> it.witness().orElse(Integer.MAX_VALUE)))
                        .limit(limit)
                        .map(check -> new EvidenceSearch(run, check))
                        .toList();
        if (!searches.isEmpty()) {
            var records = new LogRecords(record -> searches.forEach(it -> it.read(record)));
            MergedLog.read(run, records.andThen(line -> searches.forEach(it -> it.read(line))));
            records.flush();
        }
        return searches;
    }

    static List<Evidence> in(ProgramRun run, Verdict verdict) {
        var evidence = new ArrayList<Evidence>();
        var dumped = new HashSet<SimTime>();
        for (var search : searches(run, verdict, MAX_CHECKS)) {
            evidence.add(search.evidence(search.dump.filter(it -> dumped.add(it.time()))));
        }
        return List.copyOf(evidence);
    }

    private static boolean hasEvidence(Judgement check) {
        return switch (check.answer()) {
            case VIOLATED -> true;
            case INCONCLUSIVE -> check.witness().isPresent();
            case HELD -> check.is(CheckKind.BREAKS);
        };
    }

    /// The thread dump for a check that a hang can fail.
    private Optional<HostStacks> dump() {
        var dumps = run.dumps();
        if (witness.isPresent()) {
            return switch (witness.get().what()) {
                case ThreadDeadlock _ -> dumps.atDeadlock();
                case ThreadStuck _, ProgramHung _ -> dumps.atEnd();
                default -> Optional.empty();
            };
        }
        if (check.check().equals(PROGRAMS_UP)) {
            return dumps.atDeadline().or(dumps::atEnd);
        }
        return dumps.atEnd().filter(_ -> check.concern() != Concern.THRESHOLD);
    }

    private void read(LogRecord record) {
        var message = record.message();
        boolean isBanner =
                banners.isBanner(message)
                        && record.rootCause().isEmpty()
                        && mentions.valueIn(message.text()).isEmpty();
        if (!isWitness(message.entry()) && !isBanner) {
            suspects.read(record);
        }
    }

    private void read(LogLine line) {
        if (anomaly.isEmpty() && isWitness(line.entry())) {
            witnessLine = Optional.of(line.excerpt(0));
        } else {
            warnings.read(line);
        }
        silentHosts.read(line);
        mentioningLines.read(line);
        threads.read(line);
    }

    private Evidence evidence(Optional<HostStacks> shownDump) {
        // If another server has the writes, no crash of a third one explains their absence here.

        Predicate<String> suspect =
                host ->
                        !replicas.diverged()
                                || implicatedHosts.isEmpty()
                                || implicatedHosts.contains(host);
        var related =
                RelatedLines.of(
                        run,
                        warnings.warningsWithId(),
                        lostWrites.isEmpty() ? firstFault() : run.end(lostWrites.getFirst()));
        return new Evidence(
                check.name(),
                Quantity.inMilliseconds(Excerpts.truncateSentence(check.remark())),
                time,
                focus,
                witnessLine,
                causes(),
                Optional.of(suspects.lines(run.passingRuns())).filter(it -> !it.lines().isEmpty()),
                Optional.of(run.passingRuns().runCount()).filter(it -> it > 0),
                calls.stream().map(this::operation).toList(),
                concurrentFaults(),
                mentions.values().stream().map(Excerpts::truncateLine).toList(),
                writeTrail,
                mentioningLines.lines(),
                anomaly.map(it -> LostWrites.correlatedFaults(lostWrites, it, suspect, run))
                        .orElse(Lines.NONE),
                replicas.lines(),
                faults(),
                warnings.lines(threads.lines()),
                threads.lines(),
                new DiscardedWrites(run, mentions, calls).linesUntil(time, focus),
                roles(),
                related.map(it -> it.withMissingCountRemark(lostWrites.size()).lines()),
                related.map(RelatedLines::identifier),
                shownDump);
    }

    private boolean isWitness(int entry) {
        return witness.filter(it -> it.index() == entry).isPresent();
    }

    /// When the operation began that revealed the failure, or else the time of the failure.
    private SimTime detectionTime() {
        return calls.stream()
                .map(this::operation)
                .filter(Operation::witness)
                .map(Operation::from)
                .findFirst()
                .orElse(time);
    }

    private List<ClientCall> callsOf(Anomaly found) {
        return run.calls().stream().filter(call -> found.calls().contains(call.begin())).toList();
    }

    /// The writes of the values that a forbidden line contains.
    private List<ClientCall> writesInLine() {
        return offendingText()
                .map(line ->
                        run.calls().stream()
                                .filter(call -> call.begin() < witness.orElseThrow().index())
                                .filter(call -> writesValueIn(line, call))
                                .limit(MAX_OPERATIONS)
                                .toList())
                .orElse(List.of());
    }

    private static boolean writesValueIn(String line, ClientCall call) {
        return call.writtenValue()
                .filter(value ->
                        new Mentions(List.of(value), call.object()).valueIn(line).isPresent())
                .isPresent();
    }

    /// The forbidden line, or the message of the exception.
    private Optional<String> offendingText() {
        return witness.map(entry ->
                        switch (entry.what()) {
                            case Printed it -> it.line();
                            case UncaughtException it -> message(it.exception());
                            case AssertionFailed it -> message(it.exception());
                            default -> "";
                        })
                .map(Excerpts::truncateLine)
                .filter(text -> !text.isEmpty());
    }

    private static String message(String exception) {
        int colon = exception.indexOf(':');
        return colon < 0 ? "" : exception.substring(colon + 1);
    }

    private Mentions mentions() {
        if (!calls.isEmpty()) {
            var values =
                    anomaly.map(Anomaly::values)
                            .orElseGet(() ->
                                    calls.stream()
                                            .flatMap(call -> call.writtenValue().stream())
                                            .distinct()
                                            .toList());
            return new Mentions(values, calls.getFirst().object());
        }
        // Loggers put the message last, after the names of threads and classes.
        return offendingText().stream()
                .flatMap(line -> IDENTIFIER.matcher(line).results())
                .map(MatchResult::group)
                .filter(word -> !run.hosts().contains(word))
                .reduce((_, later) -> later)
                .map(word -> new Mentions(List.of(word), ""))
                .orElse(Mentions.NONE);
    }

    /// The end of the last write that is involved, or else the failure itself. If no event shows
    /// the failure, it is the last fault.
    private SimTime focus() {
        if (witness.isEmpty()) {
            return earlierFaults()
                    .map(InjectedFault::from)
                    .reduce((_, later) -> later)
                    .orElse(time);
        }
        return calls.stream()
                .filter(call -> call.writtenValue().isPresent())
                .map(run::end)
                .filter(end -> !end.isAfter(time))
                .max(Comparator.naturalOrder())
                .orElse(time);
    }

    private Operation operation(ClientCall call) {
        return new Operation(
                call.client(),
                Excerpts.truncateLine(call.toString()),
                run.time(call.begin()),
                run.end(call),
                call.status(),
                anomaly.isPresent() && call.end().filter(this::isWitness).isPresent());
    }

    private Stream<InjectedFault> earlierFaults() {
        return run.faults().stream().filter(it -> it.tookEffect() && !it.from().isAfter(time));
    }

    /// Of the faults that overlap the span of the calls, those closest to a write.
    private List<Fault> concurrentFaults() {
        if (calls.isEmpty()) {
            return List.of();
        }
        var from = run.time(calls.getFirst().begin());
        var to = calls.stream().map(run::end).max(Comparator.naturalOrder()).orElseThrow();
        return earlierFaults()
                .filter(fault -> fault.distanceNanos(from, to) == 0)
                .sorted(Comparator.comparingLong(this::distance))
                .limit(MAX_CONCURRENT_FAULTS)
                .map(it -> new Fault(it.toString(), it.from(), it.to().orElse(run.end())))
                .toList();
    }

    private long distance(InjectedFault fault) {
        return calls.stream()
                .filter(call -> call.writtenValue().isPresent())
                .mapToLong(call -> fault.distanceNanos(run.time(call.begin()), run.end(call)))
                .min()
                .orElse(0);
    }

    private SimTime firstFault() {
        return earlierFaults().map(InjectedFault::from).findFirst().orElse(SimTime.ZERO);
    }

    private Optional<Lines> roles() {
        var roles = new NearestInTime<Line>(focus, MAX_ROLE_LINES);
        for (var it : run.rolePeriods()) {
            if (!it.from().isAfter(time)) {
                var until =
                        it.to().equals(run.end())
                                ? ""
                                : ", until " + Timestamps.formatInstant(it.to());
                roles.add(
                        it.from(), new Line(it.entry(), it.from(), it.host(), it.roles() + until));
            }
        }
        return Optional.of(new Lines(roles.inInsertionOrder(), roles.omittedCount()))
                .filter(it -> !it.lines().isEmpty());
    }

    private Lines faults() {
        var faults = new NearestInTime<Line>(focus, MAX_FAULTS);
        earlierFaults()
                .forEach(fault -> {
                    var until =
                            fault.to()
                                    .map(to -> ", until " + Timestamps.formatInstant(to))
                                    .orElse("");
                    faults.add(
                            fault.from(), new Line(fault.entry(), fault.from(), "", fault + until));
                });
        return new Lines(faults.inInsertionOrder(), faults.omittedCount());
    }
}
