package io.faultline.scenario.judge;

import io.faultline.driver.StatusLine;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.invariant.history.ClientHistory;
import io.faultline.report.text.Printable;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.client.Clients;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks that the test clients that a scenario declares became ready, sent load and read the final
/// state, using the status lines that they print. Otherwise the run is inconclusive, whatever its
/// other checks report.
final class DeclaredClientCheck {

    private final Clients clients;
    private final Predicate<String> restarts;
    private final ClientHistory history;

    // Both are looked up, never iterated.
    private final Map<String, Map<StatusLine, Trace.Entry>> lastLines = new HashMap<>();
    private final Map<String, Trace.Entry> exits = new HashMap<>();

    /// @param restarts whether a host restarts its program when it exits
    DeclaredClientCheck(
            Clients clients, Predicate<String> restarts, Trace trace, ClientHistory history) {
        this.clients = clients;
        this.restarts = restarts;
        this.history = history;
        clients.names().forEach(name -> lastLines.put(name, new EnumMap<>(StatusLine.class)));
        for (var entry : trace.only(Printed.class, ProgramStarted.class, ProgramExited.class)) {
            switch (entry.what()) {
                case ProgramStarted _ -> exits.remove(entry.actor());
                case ProgramExited _ -> exits.put(entry.actor(), entry);
                case Printed(var line, _) when lastLines.containsKey(entry.actor()) -> {
                    for (var status : StatusLine.values()) {
                        status.in(line)
                                .ifPresent(_ -> lastLines.get(entry.actor()).put(status, entry));
                    }
                }
                default -> {}
            }
        }
    }

    /// The check that does not hold, if any.
    ///
    /// @param isComplete whether the run reached its end
    List<Judgement> judge(boolean isComplete) {
        return lacking(StatusLine.READY)
                .map(this::notReady)
                .or(this::misread)
                .or(() ->
                        lacking(StatusLine.DONE)
                                .filter(_ -> isComplete)
                                .map(name ->
                                        open(
                                                CheckKind.FINAL_READ,
                                                name,
                                                StatusLine.UNREAD,
                                                "; if the service is only slow to recover, raise"
                                                        + " phases.quiet")))
                .or(() -> withoutLoad().filter(_ -> isComplete))
                .stream()
                .toList();
    }

    /// Waiting longer helps only if the last failure was that of an unavailable service.
    private Judgement notReady(String client) {
        return last(client, StatusLine.MISCONFIGURED) > last(client, StatusLine.WAITING)
                ? open(CheckKind.CLIENTS_READY, client, StatusLine.MISCONFIGURED, "")
                : open(
                        CheckKind.CLIENTS_READY,
                        client,
                        StatusLine.WAITING,
                        "; if the service is only slow, raise clients.readyWithin");
    }

    /// A response that was not understood may have hidden an anomaly.
    private Optional<Judgement> misread() {
        return clients.names().stream()
                .filter(name -> last(name, StatusLine.MISREAD) > last(name, StatusLine.READY))
                .findFirst()
                .map(name -> open(CheckKind.RESPONSES_UNDERSTOOD, name, StatusLine.MISREAD, ""));
    }

    /// The trace index of a client's last line of a kind; -1 if there is none.
    private int last(String client, StatusLine status) {
        return Optional.ofNullable(lastLines.get(client).get(status))
                .map(Trace.Entry::index)
                .orElse(-1);
    }

    /// The write that proves a service ready must not be all that the checks have seen.
    private Optional<Judgement> withoutLoad() {
        var loaded =
                history.calls().stream()
                        .filter(call -> call.status() == ClientCall.Status.OK)
                        .filter(call -> call.mutates() && isAfterWarmup(call))
                        .map(ClientCall::client)
                        .collect(Collectors.toSet());
        return clients.names().stream()
                .filter(name -> !loaded.contains(name))
                .findFirst()
                .map(name ->
                        new Judgement(
                                CheckKind.CLIENT_WRITES.id(),
                                Concern.COVERAGE,
                                Answer.INCONCLUSIVE,
                                "%s: no write succeeded after the warm-up; hosts/%s/ has the responses"
                                        .formatted(name, name)));
    }

    private boolean isAfterWarmup(ClientCall call) {
        var ready = lastLines.getOrDefault(call.client(), Map.of()).get(StatusLine.READY);
        return ready != null && call.begin() > ready.index();
    }

    private Optional<String> lacking(StatusLine status) {
        return clients.names().stream()
                .filter(name -> !lastLines.get(name).containsKey(status))
                .findFirst();
    }

    private Judgement open(CheckKind check, String client, StatusLine failure, String remedy) {
        var last = Optional.ofNullable(lastLines.get(client).get(failure));
        var reason =
                last.flatMap(entry -> failure.in(((Printed) entry.what()).line()))
                        .orElse("it was down, or still waiting for a response");
        var exited = exited(client);
        return new Judgement(
                        check.id(),
                        Concern.COMPLETION, // so that allowing vacuous runs does not turn it green
                        Answer.INCONCLUSIVE,
                        client
                                + ": "
                                + Printable.of(reason)
                                + (exited.isEmpty()
                                        ? remedy
                                        : "; " + exited + restartAdvice(client)),
                        last.map(entry -> OptionalInt.of(entry.index()))
                                .orElse(OptionalInt.empty()))
                .about(
                        Stream.concat(
                                        Stream.of(client),
                                        clients.clients().get(client).hosts().stream()
                                                .map(NodeId::name))
                                .toList());
    }

    private String restartAdvice(String client) {
        return clients.clients().get(client).hosts().stream()
                        .map(NodeId::name)
                        .filter(exits::containsKey)
                        .allMatch(restarts)
                ? ""
                : "; restartAfter restarts a program";
    }

    /// Describes the client's servers that have exited.
    private String exited(String client) {
        return clients.clients().get(client).hosts().stream()
                .map(NodeId::name)
                .filter(exits::containsKey)
                .map(exits::get)
                .map(exit ->
                        "%s exited at %s with exit code %s"
                                .formatted(
                                        exit.actor(),
                                        exit.time(),
                                        ((ProgramExited) exit.what()).code()))
                .collect(Collectors.joining(", "));
    }
}
