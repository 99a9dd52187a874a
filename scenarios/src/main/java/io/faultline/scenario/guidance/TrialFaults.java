package io.faultline.scenario.guidance;

import io.faultline.kernel.random.Constant;
import io.faultline.model.Kind;
import io.faultline.model.RecordCopier;
import io.faultline.model.RegexLiteral;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PlannedCrashes;
import io.faultline.model.fault.CallFault;
import io.faultline.model.fault.ConnectionDelay;
import io.faultline.model.fault.ConnectionReset;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.DelayedRequest;
import io.faultline.model.fault.ErrorReply;
import io.faultline.model.fault.Fault;
import io.faultline.model.fault.Kill;
import io.faultline.model.fault.LostReply;
import io.faultline.model.fault.LostRequest;
import io.faultline.model.fault.Pause;
import io.faultline.model.fault.Selector;
import io.faultline.model.history.BrokerMessage;
import io.faultline.model.observation.CallObserved;
import io.faultline.model.observation.CallObserved.CallAnswered;
import io.faultline.model.observation.CallObserved.CallSent;
import io.faultline.model.observation.Observed;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.definition.After;
import io.faultline.scenario.definition.At;
import io.faultline.scenario.definition.ClientSection;
import io.faultline.scenario.definition.PlannedFault;
import io.faultline.scenario.definition.Schedule;
import io.faultline.scenario.format.Pattern;
import io.faultline.scenario.format.Span;
import io.faultline.scenario.guidance.Trial.Action;
import io.faultline.scenario.swarm.FaultSampler;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Turns trials into the faults of a scenario, within the limits of its swarm.
final class TrialFaults {
    private static final Duration MAX_BASELINE = Duration.ofSeconds(3);

    /// Longer than common timeouts.
    private static final Duration MAX_DELAY = Duration.ofSeconds(3);

    /// Longer than common series of retries.
    private static final Duration MAX_LONG_ERRORS = Duration.ofSeconds(30);

    private static final Duration MAX_DOWNTIME = Duration.ofMillis(300);
    private static final Duration INSTANT = Duration.ofMillis(1);

    /// An acknowledgement dies with a consumer that is killed at the same instant.
    private static final Duration JUST_AFTER = Duration.ofNanos(PlannedCrashes.MAX_HALT_NANOS);

    /// None of these but the long errors takes more than this part of chaos.
    private static final int CHAOS_DIVISOR = 5;

    private final List<NodeId> targets;
    private final Set<String> kinds;
    private final Set<String> clientHosts;
    private final Duration chaos;
    private final Collection<Route> knownRoutes;

    /// @param knownRoutes a view of those between hosts, which grows with the search
    TrialFaults(Scenario scenario, Collection<Route> knownRoutes) {
        this.knownRoutes = knownRoutes;
        var sampler = FaultSampler.of(scenario).orElseThrow();
        targets = sampler.faultTargets();
        chaos = scenario.phases().chaos();
        clientHosts = scenario.clients().map(ClientSection::hosts).orElse(Set.of());
        kinds = new TreeSet<>(sampler.faultKinds());
        if (kinds.contains(Kind.name(ConnectionReset.class))) {
            kinds.addAll(List.of(Kind.name(LostReply.class), Kind.name(LostRequest.class)));
        }
        if (kinds.contains(Kind.name(ConnectionDelay.class))) {
            kinds.add(Kind.name(DelayedRequest.class));
        }
        if (scenario.swarm().orElseThrow().hasDefaultKinds(scenario)) {
            kinds.add(Kind.name(ErrorReply.class));
        }
        scenario.swarm().orElseThrow().without().forEach(kinds::remove);
    }

    List<NodeId> targets() {
        return targets;
    }

    /// Whether the swarm permits its kind of fault on its hosts.
    boolean allows(Trial trial, Optional<BrokerMessage> message) {
        return faultOf(trial, message).isPresent();
    }

    private Optional<Fault> faultOf(Trial trial, Optional<BrokerMessage> message) {
        var from = Selector.of(new NodeId(trial.route().from()));
        var to = Selector.of(new NodeId(trial.route().to()));
        var call = Optional.of(trial.route().selectorAmong(knownRoutes));
        var either = targets.containsAll(from.nodes()) ? from : to;
        return switch (trial.action()) {
            case RESTART -> firstAllowed(to, new Kill(to), new Crash(List.of(), to));
            case LOSE_REPLY -> firstAllowed(either, new LostReply(from, to, call));
            case LOSE_REQUEST -> firstAllowed(either, new LostRequest(from, to, call));
            case ERROR_BEFORE, LONG_ERRORS, ERROR_AFTER ->
                    CallObserved.isHttp(trial.route().call())
                                    && !clientHosts.contains(trial.route().from())
                            ? firstAllowed(either, errorReply(trial, from, to, call))
                            : Optional.empty();
            case KILL_CALLER -> firstAllowed(from, new Kill(from), new Crash(List.of(), from));
            case KILL_CONSUMER ->
                    message.flatMap(it -> consumerOf(it, from, to))
                            .flatMap(
                                    it -> firstAllowed(it, new Kill(it), new Crash(List.of(), it)));
            case DELAY_CALL ->
                    firstAllowed(either, new DelayedRequest(from, to, call))
                            .or(() -> firstAllowed(to, new Pause(to)));
            case CRASH_CALLEE -> firstAllowed(to, new Crash(List.of(), to));
            default -> faultOf(trial.inChaos(), message);
        };
    }

    private static Optional<Selector> consumerOf(
            BrokerMessage message, Selector from, Selector to) {
        return switch (message.role()) {
            case ACKNOWLEDGEMENT -> Optional.of(from);
            case DELIVERY -> Optional.of(to);
            case PUBLICATION, OTHER -> Optional.empty();
        };
    }

    private static Fault errorReply(
            Trial trial, Selector from, Selector to, Optional<String> call) {
        boolean isServed = trial.action() == Action.ERROR_AFTER;
        return new ErrorReply(
                from,
                to,
                call,
                HttpURLConnection.HTTP_UNAVAILABLE,
                isServed,
                Optional.empty(),
                isServed ? Optional.of(1) : Optional.empty());
    }

    private Optional<Fault> firstAllowed(Selector victim, Fault... faults) {
        return Stream.of(faults)
                .filter(it -> targets.containsAll(victim.nodes()) && kinds.contains(Kind.name(it)))
                .findFirst();
    }

    /// The time before the first episode, in which the regular calls show.
    Duration baseline() {
        return capped(MAX_BASELINE);
    }

    Duration durationOf(Trial trial) {
        if (trial.action() == Action.LONG_ERRORS) {
            // The other half of chaos shows whether the system recovers.
            return Duration.ofMillis(Math.min(MAX_LONG_ERRORS.toMillis(), chaos.toMillis() / 2));
        }
        if (trial.action().restarts()) {
            return capped(MAX_DOWNTIME);
        }
        return trial.action() == Action.DELAY_CALL || trial.action() == Action.ERROR_BEFORE
                ? capped(MAX_DELAY)
                : INSTANT;
    }

    private Duration capped(Duration wanted) {
        return Duration.ofMillis(Math.min(wanted.toMillis(), chaos.toMillis() / CHAOS_DIVISOR));
    }

    /// Only a consumer that is killed before its acknowledgement arrives gets the message again.
    private static boolean strikesWhenSent(Action action, BrokerMessage message) {
        return !message.hasReply()
                || action == Action.KILL_CALLER
                        && message.role() == BrokerMessage.Role.ACKNOWLEDGEMENT;
    }

    PlannedFault plan(Trial trial, Optional<BrokerMessage> message, int episode) {
        var route = trial.route();
        Class<? extends Observed> event =
                switch (trial.action()) {
                    case LOSE_REQUEST,
                            DELAY_CALL,
                            ERROR_BEFORE,
                            LONG_ERRORS,
                            ERROR_AFTER,
                            KILL_CONSUMER ->
                            CallSent.class;
                    default ->
                            message.filter(it -> strikesWhenSent(trial.action(), it)).isPresent()
                                    ? CallSent.class
                                    : CallAnswered.class;
                };
        var call = route.selectorAmong(knownRoutes);
        var values =
                Map.of(
                        "from", new NodeId(route.from()),
                        "to", new NodeId(route.to()),
                        "call", RegexLiteral.in(call).map(Object.class::cast).orElse(call));
        var schedule =
                trial.action() == Action.RESTART
                        ? new At(baseline())
                        : new After(
                                new Pattern<>(event, values),
                                Optional.empty(),
                                new Constant(
                                        trial.action() == Action.KILL_CONSUMER
                                                ? JUST_AFTER.toNanos()
                                                : 0));
        return plan(schedule, durationOf(trial), episode, faultOf(trial, message).orElseThrow());
    }

    /// It has no `episode`, because episodes wait for a working system.
    PlannedFault planAtFirstStart(Trial trial) {
        var inChaos = plan(trial.inChaos(), Optional.empty(), 1);
        return new PlannedFault(
                RecordCopier.in((After) inChaos.schedule(), "includeWarmup", Optional.of(true)),
                inChaos.length(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                inChaos.fault());
    }

    /// A brief fault that needs no particular call, because a run without an effective fault is
    /// inconclusive.
    Optional<PlannedFault> fallback(int episode) {
        var host = Selector.of(targets.getFirst());
        return firstAllowed(
                        host,
                        new Pause(host),
                        new Kill(host),
                        new Crash(List.of(), host),
                        new LostReply(Selector.NOBODY, Selector.of(targets), Optional.empty()),
                        new LostRequest(Selector.NOBODY, Selector.of(targets), Optional.empty()),
                        new DelayedRequest(Selector.NOBODY, Selector.of(targets), Optional.empty()))
                .map(it ->
                        plan(
                                new At(chaos.minus(baseline())),
                                it instanceof CallFault ? baseline() : capped(MAX_DOWNTIME),
                                episode,
                                it));
    }

    private PlannedFault plan(Schedule schedule, Duration length, int episode, Fault fault) {
        return new PlannedFault(
                schedule,
                Optional.of(new Constant(length.toNanos())),
                Optional.empty(),
                Optional.of(new Span(baseline(), chaos)).filter(_ -> schedule.repeats()),
                Optional.empty(),
                Optional.of(episode),
                Optional.empty(),
                fault);
    }
}
