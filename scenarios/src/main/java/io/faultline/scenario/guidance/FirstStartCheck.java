package io.faultline.scenario.guidance;

import io.faultline.report.text.Quantity;
import io.faultline.scenario.guidance.EpisodeResults.Attempt;
import io.faultline.scenario.guidance.EpisodeResults.Outcome;
import io.faultline.scenario.guidance.EpisodeResults.SeenCall;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Finds the writes of the first start that a restart has skipped or repeated. No client may need
/// that table or that initial data, but the kill has not been shown to be harmless.
final class FirstStartCheck {
    private final UnaryOperator<String> services;

    /// By the route between programs, in the order of the start.
    private final Map<Route, SeenCall> expected = new LinkedHashMap<>();

    /// @param writes those of the first start in the run without faults
    FirstStartCheck(List<SeenCall> writes, UnaryOperator<String> services) {
        this.services = services;
        writes.forEach(it -> expected.merge(it.route().between(services), it, SeenCall::plus));
    }

    /// The attempts of a run, in which no kill holds that may have changed the number of a write.
    List<Attempt> markAttempts(EpisodeResults results) {
        var attempts = new ArrayList<>(results.attempts());
        var seen = new HashMap<Route, SeenCall>(); // looked up, never iterated
        for (var it : results.calls()) {
            seen.merge(it.route().between(services), it, SeenCall::plus);
        }
        var routes = List.copyOf(expected.keySet());
        for (int i = 0; i < routes.size(); i++) {
            var route = routes.get(i);
            var write = expected.get(route);
            int wanted = write.atFirstStart().orElseThrow();
            var struck = Optional.ofNullable(seen.get(route));
            int actual = struck.flatMap(SeenCall::atFirstStart).orElse(0);
            var content = struck.flatMap(SeenCall::startContent).orElse(StartContent.NONE);
            var original = write.startContent().orElse(StartContent.NONE);
            // A repeated write and a skipped one cancel in the count. The copy may have other
            // bytes, such as a timestamp.
            boolean hasNewCopy = content.copies() > 0 && original.copies() == 0;
            boolean mayHaveCopy =
                    content.isResumed() && content.checksumSum() != original.checksumSum();
            var kind = WriteKind.of(route.call(), write.insertion());
            // The number of a call that is sent during chaos too can vary.
            boolean isExact = write.count() == 0;
            if (actual < wanted || wanted == 0 && !isExact) {
                // The later kills did not come, if an earlier one made the restart skip them.
                var kills = killsAt(routes.subList(0, i + 1), route.from(), results).reversed();
                mark(
                        attempts,
                        kills.stream().limit(1).toList(),
                        describe(route, kind, actual, wanted).filter(_ -> isExact));
            } else if ((actual > wanted || hasNewCopy || mayHaveCopy)
                    && (kind == WriteKind.INSERT || kind == WriteKind.APPEND)) {
                boolean isDuplicate =
                        (actual > wanted || hasNewCopy)
                                && isExact
                                && write.insertion().isPresent()
                                && !hasRemoval(route, results);
                mark(
                        attempts,
                        killsAt(routes.subList(i, routes.size()), route.from(), results),
                        describe(route, kind, actual, wanted).filter(_ -> isDuplicate));
            }
        }
        return attempts;
    }

    /// Whether the start may have deleted the rows before it inserted them again.
    private boolean hasRemoval(Route insert, EpisodeResults results) {
        return results.calls().stream()
                .filter(it -> it.atFirstStart().orElse(0) > 0)
                .map(it -> it.route().between(services))
                .anyMatch(it ->
                        it.from().equals(insert.from())
                                && it.to().equals(insert.to())
                                && WriteKind.removesRows(it.call()));
    }

    private static Optional<String> describe(Route route, WriteKind kind, int actual, int wanted) {
        var difference =
                actual == wanted
                        ? " as without faults, but repeated one and skipped another"
                        : ", but " + wanted + " without faults";
        return Optional.of(
                "%s %s '%s' %s%s"
                        .formatted(
                                route.from(),
                                kind == WriteKind.INSERT ? "committed" : "sent",
                                route.call(),
                                Quantity.count(actual, "time"),
                                difference));
    }

    /// The positions of the attempts that have killed a program at some routes and have held, in
    /// the order of these routes.
    private List<Integer> killsAt(List<Route> routes, String program, EpisodeResults results) {
        var kills = new ArrayList<Integer>();
        for (var route : routes) {
            for (int i = 0; i < results.attempts().size(); i++) {
                if (route.from().equals(program)
                        && isHeldKillAt(route, results.attempts().get(i))) {
                    kills.add(i);
                }
            }
        }
        return kills;
    }

    private boolean isHeldKillAt(Route route, Attempt attempt) {
        return attempt.outcome() == Outcome.HELD
                && attempt.trial().action().isAtFirstStart()
                && attempt.trial().route().between(services).equals(route);
    }

    /// The first suspect gets the stall, and the others are tried again without it.
    ///
    /// @param stall empty if the difference may be harmless
    private static void mark(
            List<Attempt> attempts, List<Integer> suspects, Optional<String> stall) {
        for (int kill : suspects) {
            var attempt = attempts.get(kill);
            if (attempt.stall().isPresent()) {
                continue;
            }
            boolean isBlamed = kill == suspects.getFirst();
            var outcome = stall.isEmpty() || isBlamed ? Outcome.UNCOMPARED : Outcome.UNDECIDED;
            attempts.set(
                    kill,
                    new Attempt(
                            attempt.trial(),
                            outcome,
                            attempt.lostData(),
                            stall.filter(_ -> isBlamed)));
        }
    }
}
