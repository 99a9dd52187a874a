package io.faultline.scenario.shrink;

import io.faultline.model.Kind;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.report.text.ShellWords;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.campaign.Draft;
import io.faultline.scenario.campaign.Draft.Path;
import io.faultline.scenario.campaign.LocalEngine;
import io.faultline.scenario.campaign.Signature;
import io.faultline.scenario.definition.ShrinkRules;
import io.faultline.scenario.execution.SimulationRunner;
import io.faultline.scenario.format.Durations;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.parse.Variants;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Looks for the smallest scenario in which the same goes wrong.
///
/// It takes away what can be taken away: faults and scripted actions (delta debugging, Zeller and
/// Hildebrandt 2002), expectations, partitions, time, settings, digits; and has faults that repeat
/// strike once, and name whom they strike. Every step is run, and taken only if the run has the
/// signature of the first one. It knows no kind of fault or setting, but changes the file as a tree
/// and leaves it to the parser to refuse what makes no sense; so whatever can be written can be
/// shrunk. The same scenario is always shrunk the same way, unless the time is over before.
public final class Shrink {

    private static final Pattern REFERENCE = Pattern.compile("([Pn])(\\d{1,7})");
    private static final Pattern DURATION =
            Pattern.compile("(?:[0-9]+(?:\\.[0-9]+)?(?:ns|us|ms|s|m|h|d))+");
    private static final Pattern SPAN = Pattern.compile(DURATION + "\\.\\." + DURATION);
    private static final Pattern NUMBER = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)([^0-9.].*)?");
    private static final Pattern COUNT = Pattern.compile("\\d{1,7}");
    private static final Path FAULTS = Path.of("faults");
    private static final Path SCRIPT = Path.of("script");
    private static final Path PARTITIONS = Path.of("topology", "partitions");
    private static final Path NODES = Path.of("topology", "nodes");
    private static final Set<String> REPEATS = Set.of("every", "after", "renewal");
    private static final Set<String> REPETITION =
            Set.of("every", "after", "renewal", "for", "jitter", "within", "times", "episode");
    private static final Set<String> MESSAGE_SELECTION = Set.of("times", "messages", "from", "to");
    private static final Path SEED = Path.of("seed");
    private static final Path STEP_TIME = Path.of("programs", "stepTime");

    /// What is left as it is if there are programs, which need it to do their work.
    private static final Set<String> OF_PROGRAMS =
            Set.of(
                    "compose",
                    "programs",
                    "entities",
                    "clients",
                    "topology",
                    "phases",
                    "expect",
                    "seed");

    private static final List<MathContext> PRECISIONS =
            IntStream.rangeClosed(1, 3).mapToObj(MathContext::new).toList();

    /// A fault must stay before its message, or after its step, which may take only microseconds.
    private static final List<MathContext> STEP_PRECISIONS =
            IntStream.rangeClosed(1, 5)
                    .boxed()
                    .flatMap(digits ->
                            Stream.of(RoundingMode.FLOOR, RoundingMode.CEILING)
                                    .map(mode -> new MathContext(digits, mode)))
                    .toList();

    /// The ends of a shorter fault could not be rounded.
    private static final Duration SHORTEST_STRIKE = Duration.ofMillis(1);

    private static final int STRIKES = 8;
    private static final int OTHER_STREAMS = 16;

    /// How many nodes are tried, one by one, where a trace does not say which of them were struck.
    private static final int MOST_NODES = 16;

    private static final Set<String> KEPT = Set.of("apiVersion", "name", "about");

    private final ShrinkState reduced;
    private final ShrinkRules rules;

    /// What came of it.
    ///
    /// @param original the scenario that was shrunk
    /// @param originalFingerprint that of its run
    /// @param signature what goes wrong in the smallest scenario
    /// @param yaml the smallest scenario that was found, as a file
    /// @param scenario the same as data
    /// @param run its run
    /// @param runs how many runs it took
    /// @param complete whether nothing was left that could have been tried
    /// @param script the steps of a directed test with the same violation, if some were found
    public record Shrunk(
            Scenario original,
            String originalFingerprint,
            Signature signature,
            String yaml,
            Scenario scenario,
            Run run,
            int runs,
            boolean complete,
            Optional<ScriptSearch.Script> script) {

        /// The name of the check that was kept, if the smallest scenario violates others too.
        public Optional<String> check() {
            var all = Signature.all(run);
            return Optional.ofNullable(all.get(signature))
                    .filter(_ -> all.size() > 1)
                    .map(Judgement::name);
        }
    }

    private Shrink(ShrinkState reduced) {
        this.reduced = reduced;
        this.rules = reduced.smallestScenario().system().shrinkRules();
    }

    /// Shrinks a scenario whose run is not clean. An interrupt ends it with the best result so far.
    ///
    /// @param check one of the violated checks; by default the first, which is about safety if any
    ///   is
    /// @param over asked before each run whether it is time to end
    /// @param jobs how many changes are tried at once; that makes no difference to the result
    /// @return nothing if the scenario is clean, or not even its own run could be made
    public static Optional<Shrunk> of(
            Scenario scenario,
            Optional<String> check,
            LocalEngine engine,
            int jobs,
            BooleanSupplier over) {
        return ShrinkState.run(scenario, engine)
                .flatMap(run -> of(scenario, run, check, engine, jobs, List.of(), over));
    }

    /// What selects a check on the command line of `shrink` and `explain`.
    public static String argumentsFor(Optional<String> check) {
        return check.map(it -> " --check " + ShellWords.quoted(it)).orElse("");
    }

    /// The same, if the run of the scenario is made already.
    ///
    /// @param left what is left as it is, with all that is below it, as in `protocol.actors`
    /// @throws IllegalArgumentException if the scenario has nothing at one of these places
    public static Optional<Shrunk> of(
            Scenario written,
            Run run,
            Optional<String> check,
            LocalEngine engine,
            int jobs,
            List<String> left,
            BooleanSupplier over) {
        var scenario = written.drawn();
        var places = left.stream().map(Path::parse).toList();
        var reduced = new ShrinkState(scenario, run, check, engine, jobs, places, over);
        if (reduced.signature().isClean()) {
            return Optional.empty();
        }
        SimulationRunner.of(scenario).expectManyRuns();
        new Shrink(reduced).shrink(Variants.earlier(written));
        var script =
                reduced.violation()
                        .flatMap(it ->
                                ScriptSearch.find(
                                        reduced.smallestScenario(),
                                        reduced.smallestDraft(),
                                        reduced.run(),
                                        it,
                                        () -> !reduced.mayGoOn()));
        return Optional.of(
                new Shrunk(
                        scenario,
                        run.result().fingerprint(),
                        reduced.signature(),
                        reduced.smallestDraft().yaml(),
                        reduced.smallestScenario(),
                        reduced.run(),
                        reduced.runCount(),
                        reduced.isComplete(),
                        script));
    }

    /// @param variants for each drawn value, the settings of its earlier alternatives
    private void shrink(List<List<Map<String, String>>> variants) {
        reduced.rewrite(
                FaultOccurrenceList.withFixedStreams(reduced.smallestScenario(), reduced.run()));
        if (rules.aimsAtSteps()) {
            reduced.tryAccept(
                    FaultOccurrenceList.expand(reduced.smallestScenario(), reduced.run()));
            StrikeSearch.reduce(reduced);
        }
        removeDefaults();
        reduced.endOwnRuns();
        repeat(this::simplify);
        for (var alternatives : variants) {
            if (rules.keepsSystem() && alternatives.stream().anyMatch(reduced::tryVariant)) {
                removeDefaults();
                repeat(this::simplify);
            }
        }
        if (fewerPartitionsWithOtherStreams()) {
            repeat(this::simplify);
        }
    }

    private void removeDefaults() {
        if (rules.keepsSystem()) {
            reduced.removeDefaults(
                    path -> isSetting(path) && !path.equals(SEED) && !selectsCode(path));
        }
    }

    private void simplify() {
        // Settings come last: without one, a failure may need more faults and partitions.
        repeat(this::smaller);
        fewerSettings();
        rounder();
    }

    /// Whether the scenario may have other code without this setting. Parsing it would then resolve
    /// libraries, build a project or install a server.
    private boolean selectsCode(Path path) {
        return path.isBelow("compose")
                || path.isBelow("programs")
                        && switch (draft().at(path).orElse(null)) {
                            case Yaml.Sequence list -> !list.items().isEmpty();
                            case Yaml.Mapping mapping -> !mapping.entries().isEmpty();
                            case null, default -> !path.equals(STEP_TIME);
                        };
    }

    /// Repeats a step until it changes nothing, or the time is over.
    private void repeat(Runnable step) {
        String before;
        do {
            before = draft().yaml();
            step.run();
        } while (!draft().yaml().equals(before) && reduced.isComplete());
    }

    /// Reduces the faults, the system and the duration.
    private void smaller() {
        fewerKinds();
        fewer(FAULTS);
        once();
        fewerPartitions(); // before chance's choice, which may be of so many, is spelled out
        explicit();
        fewerEntries(path -> !path.isBelow("expect"));
        fewerPartitions();
        fewerVictimsAndPartitions();
        fewerEntries(path -> path.isBelow("expect"));
        otherSeeds();
        earlier();
        shorter();
    }

    private Draft draft() {
        return reduced.smallestDraft();
    }

    private boolean take(Draft candidate) {
        return reduced.tryAccept(candidate);
    }

    /// Leaves out all faults of a kind.
    private void fewerKinds() {
        var kinds = kinds();
        for (var kind : kinds.stream().distinct().toList()) {
            take(without(kind));
        }
    }

    private Draft without(String kind) {
        var kinds = kinds();
        var draft = draft();
        for (int i = kinds.size() - 1; i >= 0; i--) {
            draft = kinds.get(i).equals(kind) ? draft.without(FAULTS.then(i)) : draft;
        }
        return draft;
    }

    private List<String> kinds() {
        return reduced.smallestScenario().faults().stream()
                .map(it -> Kind.name(it.fault()))
                .toList();
    }

    /// Leaves out entries of a list: many at once, then fewer. The last ones come first, since the
    /// run stays the same until the first fault that is left out.
    private void fewer(Path list) {
        for (int chunk = draft().size(list); chunk >= 1; chunk /= 2) {
            int to = draft().size(list);
            while (to > 0) {
                int last = to;
                int size = chunk;
                int taken =
                        reduced.first(
                                IntStream.iterate(last, end -> end > 0, end -> end - size)
                                        .mapToObj(end ->
                                                draft().without(
                                                                list,
                                                                Math.max(0, end - size),
                                                                end)));
                to = taken < 0 ? 0 : to - chunk * (taken + 1);
            }
        }
    }

    /// Leaves out a fault with which the same goes wrong with another seed. The threads of programs
    /// run in another order then, and a fault that changed no more than that is not needed.
    private void otherSeeds() {
        int seeds = rules.otherSeeds();
        if (seeds == 0) {
            return;
        }
        for (int i = draft().size(FAULTS) - 1; i >= 0; i--) {
            var without = draft().without(FAULTS.then(i));
            long seed = reduced.smallestScenario().seed();
            reduced.first(
                    LongStream.rangeClosed(1, seeds)
                            .mapToObj(n -> without.with(SEED, Long.toString(seed + n))));
        }
    }

    /// Has faults that repeat strike once, at one of the times at which they did.
    private void once() {
        for (int i = 0; i < draft().size(FAULTS); i++) {
            var fault = FAULTS.then(i);
            if (REPEATS.stream().anyMatch(key -> draft().at(fault.then(key)).isPresent())) {
                reduced.first(
                        strikes(i).stream()
                                .limit(STRIKES)
                                .map(strike ->
                                        draft().withEntry(
                                                        fault,
                                                        strike.contains("..") ? "during" : "at",
                                                        strike,
                                                        REPETITION)));
            }
        }
    }

    /// When a fault was there, from the start of chaos: spans, or points in time if it never ended.
    private List<String> strikes(int fault) {
        var strikes = new LinkedHashMap<Integer, String>();
        long chaos = reduced.run().result().phases().chaos().nanos();
        for (var entry : reduced.run().result().trace()) {
            var time = print(entry.time().nanos() - chaos);
            if (entry.what() instanceof FaultInjected struck && struck.fault() == fault) {
                strikes.put(struck.occurrence(), time);
            } else if (entry.what() instanceof FaultHealed healed && healed.fault() == fault) {
                strikes.merge(healed.occurrence(), time, (from, to) -> from + ".." + to);
            }
        }
        return List.copyOf(strikes.sequencedValues());
    }

    /// Names the nodes that chance has chosen, so that some of them can be left out.
    private void explicit() {
        for (var path : draft().paths()) {
            if (path.isBelow("faults") && draft().text(path.then("mode")).isPresent()) {
                var struck = struck((Integer) path.steps().get(1));
                if (!struck.isEmpty()) {
                    take(draft().withList(path, struck));
                } else if (size().equals(NODES)) {
                    for (var node :
                            inQuestion(path.then("nodes")).stream().limit(MOST_NODES).toList()) {
                        if (take(draft().withList(path, List.of(node)))) {
                            break;
                        }
                    }
                }
            }
        }
    }

    /// The nodes that a list names, or all if it names none.
    private List<String> inQuestion(Path list) {
        int size = draft().size(list);
        return size > 0
                ? IntStream.range(0, size).mapToObj(i -> draft().text(list.then(i)).get()).toList()
                : reduced.smallestScenario().topology().nodeIds().stream()
                        .map(NodeId::name)
                        .toList();
    }

    /// The nodes of those whom a fault concerned.
    private List<String> struck(int fault) {
        var trace = reduced.run().result().trace();
        var concerned =
                trace.all(FaultInjected.class)
                        .filter(struck -> struck.fault() == fault)
                        .flatMap(struck -> struck.targets().stream())
                        .collect(Collectors.toSet());
        return trace.all(PartitionPlaced.class)
                .filter(placed -> concerned.contains(placed.partition()))
                .map(placed -> placed.node().name())
                .distinct()
                .toList();
    }

    /// Leaves out entries of lists, faults and actions first.
    ///
    /// What is expected comes after the partitions: a smaller system may break more, and without
    /// what is tolerated that could be broken first.
    private void fewerEntries(Predicate<Path> which) {
        var lists = new ArrayList<>(List.of(FAULTS, SCRIPT));
        for (var path : paths()) {
            if (!lists.contains(path) && draft().size(path) > 0) {
                lists.add(path);
            }
        }
        lists.stream().filter(which).forEach(this::fewer);
    }

    /// The smallest system in which it happens. Partitions and nodes that are named move up to fill
    /// the gaps; or all are thinned out, so that half of them stay half of them.
    private void fewerPartitions() {
        int partitions = draft().text(size()).map(Integer::parseInt).orElse(1);
        for (int n = 1; n < partitions; n += 1 + n / 16) {
            var thinned = sized(thinned(n, partitions), n);
            if (take(sized(compacted(draft(), n), n))
                    || take(thinned)
                    || take(withScaledCounts(thinned, n, partitions))) {
                return;
            }
        }
    }

    /// A fault that still needs its random stream fails by luck, such as one of many random delays
    /// that outlasts a timeout. A system of at most half the size may need another stream for that.
    private boolean fewerPartitionsWithOtherStreams() {
        int partitions = draft().text(size()).map(Integer::parseInt).orElse(1);
        var streams =
                IntStream.range(0, draft().size(FAULTS))
                        .mapToObj(i -> FAULTS.then(i).then("stream"))
                        .filter(it -> draft().at(it).isPresent())
                        .toList();
        if (streams.size() != 1) {
            return false;
        }
        for (int n = 1; n <= partitions / 2; n += 1 + n / 2) {
            var smaller = sized(compacted(draft(), n), n);
            var candidates =
                    IntStream.rangeClosed(1, OTHER_STREAMS)
                            .mapToObj(it -> smaller.with(streams.getFirst(), Integer.toString(it)));
            if (reduced.first(candidates) >= 0) {
                return true;
            }
        }
        return false;
    }

    /// Scales down the protocol's counts that limit something only in the larger system, such as
    /// six concurrent recoveries when twelve partitions become four.
    private static Draft withScaledCounts(Draft smaller, int partitions, int from) {
        var scaled = smaller;
        for (var path : smaller.paths()) {
            int count =
                    smaller.text(path)
                            .filter(COUNT.asMatchPredicate())
                            .map(Shrink::number)
                            .orElse(0);
            if (path.isBelow("protocol") && count >= partitions && count < from) {
                scaled =
                        scaled.with(
                                path, Long.toString(Math.max(1, (long) count * partitions / from)));
            }
        }
        return scaled;
    }

    /// Removes one target of a fault together with one or two partitions. If a failure needs half
    /// of the system, neither can be removed alone.
    private void fewerVictimsAndPartitions() {
        int partitions = draft().text(size()).map(Integer::parseInt).orElse(1);
        reduced.first(
                draft().paths().stream()
                        .filter(list -> list.isBelow("faults") && draft().size(list) > 1)
                        .map(list -> list.then(draft().size(list) - 1))
                        .filter(last ->
                                draft().text(last).filter(REFERENCE.asMatchPredicate()).isPresent())
                        .map(draft()::without)
                        .flatMap(fewer ->
                                IntStream.range(Math.max(1, partitions - 2), partitions)
                                        .mapToObj(n -> sized(compacted(fewer, n), n))));
    }

    /// Where the size of the system stands: without partitions it is that of its nodes.
    private Path size() {
        return draft().text(PARTITIONS).equals(Optional.of("0")) ? NODES : PARTITIONS;
    }

    private Draft sized(Draft draft, int partitions) {
        var number = Integer.toString(partitions);
        var smaller = draft.with(size(), number);
        return draft.text(NODES).map(Integer::parseInt).orElse(0) > partitions
                ? smaller.with(NODES, number)
                : smaller;
    }

    /// Of several that become the same one, the first stays in each list.
    private Draft thinned(int partitions, int from) {
        return draft().renamed(text -> {
            var reference = REFERENCE.matcher(text);
            return reference.matches()
                    ? reference.group(1) + Long.parseLong(reference.group(2)) * partitions / from
                    : text;
        });
    }

    private static Draft compacted(Draft draft, int partitions) {
        var used = new TreeSet<Integer>();
        for (var path : draft.paths()) {
            draft.text(path)
                    .map(REFERENCE::matcher)
                    .filter(Matcher::matches)
                    .ifPresent(reference -> used.add(Integer.parseInt(reference.group(2))));
        }
        if (used.isEmpty() || used.last() < partitions) {
            return draft;
        }
        var order = List.copyOf(used);
        return draft.renamed(text -> {
            var reference = REFERENCE.matcher(text);
            return reference.matches()
                    ? reference.group(1) + order.indexOf(Integer.parseInt(reference.group(2)))
                    : text;
        });
    }

    /// Moves everything that has a time towards the start, all together and one by one.
    private void earlier() {
        for (int part = 1; part <= 8; part *= 2) {
            long first =
                    times().stream()
                            .flatMap(path -> draft().text(path).stream())
                            .mapToLong(text -> Durations.parse(text.split("\\.\\.")[0]).toNanos())
                            .min()
                            .orElse(0);
            long by = rounded(first / part);
            if (by > 0) {
                var moved = draft();
                for (var path : times()) {
                    moved = moved.with(path, spans(draft().text(path).get(), t -> t - by));
                }
                take(moved);
            }
        }
        for (var path : times()) {
            reduce(path, text -> spans(text, t -> rounded(t / 2)));
            reduce(path, this::halfAsLong);
        }
        rarer();
    }

    /// The times of faults, actions and expected observations.
    private List<Path> times() {
        return draft().paths().stream()
                .filter(path ->
                        path.isBelow("faults") || path.isBelow("script") || path.isBelow("expect"))
                .filter(Shrink::isTime)
                .filter(path -> draft().text(path).isPresent())
                .toList();
    }

    /// Has faults that repeat strike less often, and each time for a shorter time.
    private void rarer() {
        for (int i = 0; i < draft().size(FAULTS); i++) {
            var fault = FAULTS.then(i);
            reduce(fault.then("every"), text -> spans(text, t -> t * 2));
            reduce(fault.then("times"), text -> Integer.toString(Math.ceilDiv(number(text), 2)));
            reduce(
                    fault.then("error-reply").then("count"),
                    text -> Integer.toString(Math.ceilDiv(number(text), 2)));
            reduce(fault.then("for"), text -> isDuration(text) ? half(text) : text);
        }
    }

    private static int number(String text) {
        return Integer.parseInt(text);
    }

    private static boolean isDuration(String text) {
        return DURATION.matcher(text).matches();
    }

    private static String half(String text) {
        return spans(text, t -> rounded(t / 2));
    }

    private static boolean isTime(Path path) {
        var key = path.steps().getLast();
        return path.isBelow("expect")
                ? path.steps().size() <= 4 && Set.of("at", "between").contains(key)
                : path.steps().size() == 3 && Set.of("at", "during", "within").contains(key);
    }

    private static String spans(String text, LongUnaryOperator change) {
        var ends = new ArrayList<String>();
        for (var end : text.split("\\.\\.")) {
            ends.add(print(change.applyAsLong(Durations.parse(end).toNanos())));
        }
        return String.join("..", ends);
    }

    private String halfAsLong(String text) {
        var ends = text.split("\\.\\.");
        if (ends.length < 2) {
            return text;
        }
        long from = Durations.parse(ends[0]).toNanos();
        long length = Durations.parse(ends[1]).toNanos() - from;
        if (rules.aimsAtSteps() && length / 2 < SHORTEST_STRIKE.toNanos()) {
            return text;
        }
        return ends[0] + ".." + print(from + Math.max(1, rounded(length / 2)));
    }

    private void shorter() {
        for (var phase : List.of("quiet", "warmup", "chaos")) {
            var path = Path.of("phases", phase);
            for (int percent : new int[] {50, 75, 90}) {
                reduce(path, text -> spans(text, t -> rounded(t * percent / 100)));
            }
        }
    }

    /// Changes a text again and again, as long as the change is taken.
    private void reduce(Path path, UnaryOperator<String> change) {
        while (true) {
            var text = draft().text(path);
            if (text.isEmpty()) {
                return;
            }
            var changed = change.apply(text.get());
            if (changed.equals(text.get()) || !take(draft().with(path, changed))) {
                return;
            }
        }
    }

    /// Every place that has something that may be changed.
    private List<Path> paths() {
        return draft().paths().stream()
                .filter(path ->
                        !rules.keepsSystem() || OF_PROGRAMS.stream().noneMatch(path::isBelow))
                .filter(path -> !selectsSingleMessages(path))
                .toList();
    }

    /// Without such a setting, a fault would be shorter to write, but hit more or other messages.
    private boolean selectsSingleMessages(Path path) {
        var steps = path.steps();
        return path.isBelow("faults")
                && steps.size() > 2
                && reduced.smallestScenario().faults().get((Integer) steps.get(1)).countsMessages()
                && steps.stream().anyMatch(MESSAGE_SELECTION::contains);
    }

    /// Leaves settings to their defaults, whole blocks before what is in them.
    private void fewerSettings() {
        for (var path : paths()) {
            if (isSetting(path) && draft().at(path).isPresent()) {
                take(draft().without(path));
            }
        }
    }

    private static boolean isSetting(Path path) {
        boolean isKept = path.steps().size() == 1 && KEPT.contains(path.steps().getFirst());
        return !isKept && path.steps().getLast() instanceof String;
    }

    /// Replaces distributions by a constant, and numbers by those with fewer digits.
    private void rounder() {
        for (var path : paths()) {
            draft().text(path)
                    .filter(text -> text.contains("("))
                    .ifPresent(text -> {
                        var duration = DURATION.matcher(text);
                        if (duration.find()) {
                            take(draft().with(path, duration.group()));
                        }
                    });
            for (var precision : rules.aimsAtSteps() ? STEP_PRECISIONS : PRECISIONS) {
                var rounded = rounded(draft().text(path).orElse(""), precision);
                if (rounded.isPresent() && take(draft().with(path, rounded.get()))) {
                    break;
                }
            }
        }
    }

    private static Optional<String> rounded(String text, MathContext digits) {
        if (DURATION.matcher(text).matches()) {
            return Optional.of(print(round(Durations.parse(text).toNanos(), digits).longValue()))
                    .filter(rounder -> isShorter(rounder, text));
        }
        if (SPAN.matcher(text).matches()) {
            return Optional.of(spans(text, t -> round(t, digits).longValue()))
                    .filter(rounder -> isShorter(rounder, text));
        }
        var number = NUMBER.matcher(text);
        if (!number.matches()) {
            return Optional.empty();
        }
        var value = new BigDecimal(number.group(1)).round(digits);
        var plain = value.signum() == 0 ? "0" : value.stripTrailingZeros().toPlainString();
        return Optional.of(plain + Optional.ofNullable(number.group(2)).orElse(""))
                .filter(shorter -> !shorter.equals(text));
    }

    /// Whether a time or span is shorter than another, to read or to wait for its end: 20s is
    /// rounder than 15s, but there is more of it.
    private static boolean isShorter(String one, String other) {
        return one.length() < other.length() || end(one).compareTo(end(other)) < 0;
    }

    private static Duration end(String text) {
        var ends = text.split("\\.\\.");
        return Durations.parse(ends[ends.length - 1]);
    }

    private static BigDecimal round(long nanos, MathContext digits) {
        return BigDecimal.valueOf(nanos).round(digits);
    }

    /// With two digits.
    private static long rounded(long nanos) {
        return round(nanos, new MathContext(2)).longValue();
    }

    private static String print(long nanos) {
        return Durations.print(Duration.ofNanos(Math.max(0, nanos)));
    }
}
