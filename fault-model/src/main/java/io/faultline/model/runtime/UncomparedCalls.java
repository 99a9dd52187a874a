package io.faultline.model.runtime;

import io.faultline.model.effect.Change;
import io.faultline.model.effect.Change.Operation;
import io.faultline.model.effect.Change.Subject;
import io.faultline.model.effect.EffectReport.CallKind;
import io.faultline.model.effect.EffectSettings;
import io.faultline.model.history.BrokerMessage;
import io.faultline.model.observation.CallObserved.Access;
import io.faultline.model.runtime.StepCalls.Reach;
import io.faultline.model.runtime.StepCalls.Sent;
import io.faultline.model.runtime.net.CallLog.Exchange;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the kinds of call that make or cause a write which the comparison of effects has left out.
/// In doubt, a write counts as left out.
final class UncomparedCalls {
    static final String REDIS_PREFIX = "Redis ";

    private final EffectSettings settings;
    private final Callees callees;

    /// A call of each kind; a write, if it has any.
    private final Map<CallKind, Exchange> examples = new LinkedHashMap<>();

    /// The writes of services since the idle time.
    private final Set<Sent> writes = new LinkedHashSet<>();

    /// The steps, each with the kinds of call for which it counts. A fault mixes up steps, so a
    /// later one counts only for the kinds that no run without faults has.
    private final Map<StepCalls, Set<CallKind>> steps = new LinkedHashMap<>();

    /// Looked up, never iterated.
    private final Set<CallKind> attributed = new HashSet<>();

    /// The calls after the end of a run without faults.
    private final Set<Sent> late = new LinkedHashSet<>();

    private StepCalls idle = new StepCalls();
    private StepCalls step = new StepCalls();

    /// @param compared the names of tables, keys and calls; `leftOut` likewise
    /// @param unreadServices those that keep data which is not read
    record Targets(Set<String> compared, Set<String> leftOut, Set<String> unreadServices) {}

    UncomparedCalls(EffectSettings settings, Callees callees) {
        this.settings = settings;
        this.callees = callees;
    }

    void onCallOfService(Exchange exchange) {
        if (callees.isRead(exchange.from())) {
            return; // replication
        }
        var reach = Reach.CALLEE;
        if (exchange.isSql() || isUpkeepOfBroker(exchange)) {
            reach = Reach.NOTHING;
        } else if (callees.isRead(exchange.to())) {
            reach = exchange.call().isMessage() ? Reach.OTHER_SERVICES : Reach.NOTHING;
        }
        add(exchange, reach);
    }

    /// Whether it goes to a broker, and carries no message.
    private static boolean isUpkeepOfBroker(Exchange exchange) {
        return Callees.isForBroker(exchange)
                && !exchange.is(BrokerMessage.Role.PUBLICATION)
                && !exchange.is(BrokerMessage.Role.DELIVERY);
    }

    void onCallOfTest(Exchange exchange) {
        boolean isQuery = isToStore(exchange) && !mayWrite(exchange);
        if (!isQuery && !exchange.is(BrokerMessage.Role.ACKNOWLEDGEMENT)) {
            add(exchange, Reach.STEP);
        }
    }

    private void add(Exchange exchange, Reach reach) {
        var kind =
                new CallKind(
                        callees.serviceOf(exchange.from()),
                        callees.serviceOf(exchange.to()),
                        exchange.call().name());
        examples.merge(kind, exchange, (known, it) -> mayWrite(known) ? known : it);
        step.calls().add(new Sent(kind, exchange.call().writes(), !mayWrite(exchange), reach));
    }

    private boolean isToStore(Exchange exchange) {
        return exchange.isSql() || callees.isRead(exchange.to());
    }

    /// The unknown calls to a database are logins and pings.
    private boolean mayWrite(Exchange exchange) {
        var access = exchange.call().access();
        return access != Access.READ
                && !(access == Access.UNKNOWN && isToStore(exchange))
                && !exchange.is(BrokerMessage.Role.ACKNOWLEDGEMENT);
    }

    /// The last period before the first step is that of the idle system.
    void onIdlePeriodEnded(List<Change> changes) {
        idle = takeStep(changes);
    }

    void onStepEnded(List<Change> changes, boolean isLearning) {
        var ended = takeStep(changes);
        var kinds = new LinkedHashSet<CallKind>();
        for (var call : ended.calls()) {
            if (!call.isRead() && call.reach() != Reach.STEP) {
                writes.add(call);
            }
            if (attributed.add(call.kind()) || isLearning) {
                kinds.add(call.kind());
            }
        }
        if (isLearning && ended.calls().stream().noneMatch(it -> it.reach() == Reach.STEP)) {
            late.addAll(ended.calls());
        }
        if (!kinds.isEmpty()) {
            steps.computeIfAbsent(ended, _ -> new LinkedHashSet<>()).addAll(kinds);
        }
    }

    private StepCalls takeStep(List<Change> changes) {
        var ended = step;
        changes.forEach(it -> ended.changed().add(it.subject()));
        step = new StepCalls();
        return ended;
    }

    List<CallKind> find(Targets targets) {
        onStepEnded(List.of(), false);
        return new Search(targets).find();
    }

    /// One evaluation, once it is known what was left out.
    private final class Search {
        private final Targets targets;

        /// Each finds a table in a statement, or a key in a command.
        private final Map<String, Pattern> patterns = new TreeMap<>();

        /// The services with a compared write. What one sends by HTTP does not count: it may be its
        /// own business, like a request for a token.
        private final Set<String> storing = new TreeSet<>();

        /// The kinds of write of the idle system, with what they name; looked up, never iterated.
        private final Set<Map.Entry<CallKind, List<String>>> background = new HashSet<>();

        private final List<Subject> changedByServer;
        private final Set<CallKind> found = new LinkedHashSet<>();

        Search(Targets targets) {
            this.targets = targets;
            var calls =
                    examples.values().stream()
                            .filter(it -> it.call().isMessage() || it.call().message().isPresent())
                            .map(callees::targetOf)
                            .collect(Collectors.toSet()); // looked up, never iterated
            Stream.concat(targets.compared.stream(), targets.leftOut.stream())
                    .filter(it -> !calls.contains(it))
                    .forEach(it -> patterns.put(it, patternOf(it)));
            for (var write : writes) {
                var example = examples.get(write.kind());
                if (!callees.passesOn(example)
                        && example.call().httpMethod().isEmpty()
                        && isCompared(write)) {
                    storing.add(write.kind().from());
                }
            }
            idle.calls().stream()
                    .filter(it -> examples.get(it.kind()).call().access() != Access.UNKNOWN)
                    .forEach(it -> background.add(signatureOf(it)));
            changedByServer = unnamedChanges(idle);
        }

        List<CallKind> find() {
            writes.stream().filter(this::isLeftOut).forEach(it -> found.add(it.kind()));
            steps.forEach(this::addCauses);
            addCausesOfLateWrites();
            examples.forEach((kind, example) -> {
                if (example.is(BrokerMessage.Role.ACKNOWLEDGEMENT)
                        && deliveriesOf(kind).stream().anyMatch(found::contains)) {
                    found.add(kind);
                }
            });
            return List.copyOf(found);
        }

        private void addCauses(StepCalls step, Set<CallKind> kinds) {
            var leftOut = hiddenWriters(step);
            leftOut.stream().map(Sent::kind).filter(kinds::contains).forEach(found::add);
            step.calls().stream().filter(this::isLeftOutEffect).forEach(leftOut::add);
            var open = new LinkedHashSet<>(kinds);
            open.removeAll(found);
            for (var call : step.calls()) {
                if (open.remove(call.kind()) && causesAny(step.causedBy(call), leftOut)) {
                    found.add(call.kind());
                }
            }
        }

        /// Any request of the test, and any write to its service, may have caused a late write.
        private void addCausesOfLateWrites() {
            var writers = new TreeSet<String>();
            late.stream()
                    .filter(it -> isLeftOutEffect(it) && !background.contains(signatureOf(it)))
                    .forEach(it -> writers.add(it.kind().from()));
            if (writers.isEmpty()) {
                return;
            }
            steps.keySet().stream()
                    .flatMap(it -> it.calls().stream())
                    .filter(it ->
                            !it.isRead() || examples.get(it.kind()).is(BrokerMessage.Role.DELIVERY))
                    .filter(it -> it.reach() == Reach.STEP || writers.contains(it.kind().to()))
                    .forEach(it -> found.add(it.kind()));
        }

        /// What a broker or the members of a cluster send only copies what they have got.
        private boolean isLeftOutEffect(Sent call) {
            var kind = call.kind();
            return !call.isRead()
                    && call.reach() != Reach.STEP
                    && !kind.from().equals(kind.to())
                    && !callees.isBackingService(kind.from())
                    && !isUpkeepOfBroker(examples.get(kind))
                    && isLeftOut(call);
        }

        /// A write that the idle system makes too, like a heartbeat, counts only if there is no
        /// other.
        private boolean causesAny(List<Sent> caused, Set<Sent> leftOut) {
            var all = caused.stream().filter(it -> !it.isRead() || leftOut.contains(it)).toList();
            var own = all.stream().filter(it -> !background.contains(signatureOf(it))).toList();
            return (own.isEmpty() ? all : own).stream().anyMatch(leftOut::contains);
        }

        private Map.Entry<CallKind, List<String>> signatureOf(Sent call) {
            return Map.entry(call.kind(), leftOutNamedBy(call));
        }

        /// The calls that may have changed something left out without naming it, through a trigger,
        /// a cascade, a function or a script.
        private Set<Sent> hiddenWriters(StepCalls step) {
            var suspects = new LinkedHashSet<Sent>();
            for (var change : unnamedChanges(step)) {
                if (changedByServer.contains(change)) {
                    continue;
                }
                var calls =
                        step.calls().stream()
                                .filter(it -> mayHold(examples.get(it.kind()), change.target()))
                                .toList();
                boolean hasWrite = calls.stream().anyMatch(it -> !it.isRead());
                calls.stream()
                        .filter(it -> !it.isRead() || !hasWrite || mayCallFunction(it))
                        .forEach(suspects::add);
            }
            return suspects;
        }

        /// The name of a query keeps the parentheses of a function.
        private static boolean mayCallFunction(Sent query) {
            return query.kind().name().contains("(");
        }

        /// The changes of left-out tables and keys that no write accounts for.
        private List<Subject> unnamedChanges(StepCalls step) {
            return step.changed().stream()
                    .filter(it ->
                            targets.leftOut.contains(it.target())
                                    && patterns.containsKey(it.target()))
                    .filter(change -> step.calls().stream().noneMatch(it -> names(it, change)))
                    .toList();
        }

        /// The job that cleans up a table does not account for the rows that a trigger inserts.
        private boolean names(Sent call, Subject change) {
            var operation = change.operation();
            return mayHold(examples.get(call.kind()), change.target())
                    && call.texts().stream()
                            .filter(it ->
                                    operation == Operation.UPDATE || !it.startsWith("UPDATE "))
                            .filter(it ->
                                    operation == Operation.DELETE || !it.startsWith("DELETE "))
                            .anyMatch(patterns.get(change.target()).asPredicate());
        }

        /// An acknowledgement may come in a later step than its delivery, and under another name.
        private List<CallKind> deliveriesOf(CallKind acknowledgement) {
            var all = new ArrayList<CallKind>();
            var same = new ArrayList<CallKind>();
            var destination = Publications.destinationOf(examples.get(acknowledgement));
            examples.forEach((kind, example) -> {
                if (example.is(BrokerMessage.Role.DELIVERY)
                        && kind.from().equals(acknowledgement.to())
                        && kind.to().equals(acknowledgement.from())) {
                    all.add(kind);
                    if (Publications.destinationOf(example).equals(destination)) {
                        same.add(kind);
                    }
                }
            });
            return same.isEmpty() ? all : same;
        }

        private boolean isLeftOut(Sent write) {
            var example = examples.get(write.kind());
            if (!isToStore(example) && targets.unreadServices.contains(write.kind().to())) {
                return true;
            }
            return callees.passesOn(example)
                    ? !storing.contains(write.kind().to())
                    : !isCompared(write);
        }

        private boolean isCompared(Sent write) {
            var example = examples.get(write.kind());
            if (callees.isEffect(example)) {
                return !targets.leftOut.contains(callees.targetOf(example));
            }
            if (example.call().message().isPresent()) {
                return callees.reachesConsumers(example);
            }
            if (!example.isSql() && !settings.redisServers().contains(example.to())) {
                return false;
            }
            var compared = patternsOf(targets.compared, example);
            var leftOut = patternsOf(targets.leftOut, example);
            // A procedure or a script may name nothing that it writes.
            return leftOut.isEmpty()
                    || write.texts().stream()
                            .allMatch(it -> mentions(it, compared) && !mentions(it, leftOut));
        }

        private List<Pattern> patternsOf(Set<String> names, Exchange call) {
            return names.stream()
                    .filter(it -> patterns.containsKey(it) && mayHold(call, it))
                    .map(patterns::get)
                    .toList();
        }

        private List<String> leftOutNamedBy(Sent call) {
            return targets.leftOut.stream()
                    .filter(it ->
                            patterns.containsKey(it) && mayHold(examples.get(call.kind()), it))
                    .filter(it -> call.texts().stream().anyMatch(patterns.get(it).asPredicate()))
                    .toList();
        }
    }

    /// Whether the callee is the sort of server that has a table or a key.
    private boolean mayHold(Exchange call, String target) {
        return target.startsWith(REDIS_PREFIX)
                ? settings.redisServers().contains(call.to())
                : call.isSql();
    }

    private static Pattern patternOf(String target) {
        if (target.startsWith(REDIS_PREFIX)) {
            return Pattern.compile(
                    Stream.of(target.substring(REDIS_PREFIX.length()).split("\\*", -1))
                            .map(Pattern::quote)
                            .collect(Collectors.joining("\\S*", " ", "( |$)")));
        }
        return Pattern.compile(
                "\\b" + Pattern.quote(target.substring(target.lastIndexOf('.') + 1)) + "\\b",
                Pattern.CASE_INSENSITIVE);
    }

    private static boolean mentions(String text, List<Pattern> targets) {
        return targets.stream().anyMatch(it -> it.matcher(text).find());
    }
}
