package io.faultline.scenario.judge;

import io.faultline.model.Kind;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.Interval;
import io.faultline.scenario.Symptom;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The hosts that answer only with errors, and the hosts, clients and keys that are never served.
///
/// A follower and a rate limiter refuse calls without any fault. So those that are never served are
/// pending only if they are more than in any equally long period without faults.
record PendingAnswers(RecoveryCheck recovery) {

    List<Pending> find() {
        var pending = new ArrayList<Pending>();
        var all = recovery.behaviour.answers();
        for (var host : all.get(Answers.Owner.HOST).values()) {
            long errors = streak(host, it -> it == Answers.Kind.ERROR);
            if (errors > 0) {
                pending.add(
                        pending(
                                Symptom.ERRORS,
                                host,
                                "%s answered its last %s with errors"
                                        .formatted(
                                                host.subject(),
                                                Quantity.count(errors, "request"))));
            }
        }
        if (!recovery.run.harmfulTimeline().faults().isEmpty()) {
            all.forEach((owner, some) -> pending.addAll(neverServed(owner, some.values())));
        }
        return pending;
    }

    private long streak(Answers answers, Predicate<Answers.Kind> condition) {
        boolean isGone =
                !answers.host().isEmpty()
                        && (recovery.lasting.keepOut(answers.host())
                                || !recovery.run
                                        .timeline()
                                        .isUp(answers.host(), recovery.period.to()));
        return isGone
                ? 0
                : answers.streak(recovery.loadPeriod, recovery.deadline.calmSince(), condition);
    }

    private long unserved(Answers answers) {
        // Calls that go straight to a host that is kept out get no answer.
        boolean countsSilence = answers.method().isEmpty() || !recovery.lasting.keepAnyOut();
        return streak(
                answers,
                it -> it != Answers.Kind.SERVED && (countsSilence || it != Answers.Kind.NONE));
    }

    private List<Pending> neverServed(Answers.Owner owner, Collection<Answers> all) {
        var suspects =
                all.stream()
                        .filter(it ->
                                unserved(it) > 0
                                        && !recovery.isExcused(
                                                Symptom.REFUSALS, it.host(), it.method()))
                        .toList();
        if (suspects.isEmpty()) {
            return List.of();
        }
        var active =
                Stream.concat(
                                suspects.stream(),
                                all.stream().filter(it -> it.isServedIn(recovery.loadPeriod)))
                        .toList();
        if (suspects.size()
                <= mostUnserved(
                        owner,
                        active,
                        recovery.behaviour,
                        recovery.behaviour.beforeFaults(),
                        false)) {
            return List.of();
        }
        var control = recovery.control();
        int usual =
                control.map(it ->
                                mostUnserved(
                                        owner, active, it, it.load(), owner != Answers.Owner.KEY))
                        .orElse(0);
        if (suspects.size() <= usual) {
            return List.of();
        }
        // Of several, the one that was last served is the one that has changed.
        var culprit =
                Collections.min(
                        suspects,
                        Comparator.comparing(it ->
                                it.all().stream()
                                        .noneMatch(one -> one.kind() == Answers.Kind.SERVED)));
        var fate =
                culprit.has(recovery.loadPeriod, it -> it == Answers.Kind.REFUSED)
                        ? "were refused"
                        : "failed";
        return List.of(
                pending(
                        Symptom.REFUSALS,
                        culprit,
                        "the last %s %s %s %s; %s of %s %s nothing else, against %s without faults"
                                .formatted(
                                        Quantity.count(unserved(culprit), "call"),
                                        owner == Answers.Owner.HOST ? "to" : "that were a",
                                        culprit.subject(),
                                        fate,
                                        Quantity.count(suspects.size()),
                                        Quantity.count(active.size(), Kind.name(owner)),
                                        owner == Answers.Owner.HOST ? "gave" : "got",
                                        usual)));
    }

    /// The most of some subjects that another run does not serve in one period in which it works.
    ///
    /// @param countsIdle whether one that is no longer called counts, as a standby does
    private int mostUnserved(
            Answers.Owner owner,
            List<Answers> subjects,
            Behaviour other,
            Interval span,
            boolean countsIdle) {
        var known = other.answers().get(owner);
        var laterHalf = new Interval(span.from() + span.length() / 2, span.to());
        int most = 0;
        for (var window : Behaviour.windows(span, recovery.loadPeriod.length())) {
            int count = 0;
            for (var subject : subjects) {
                var there = known.get(subject.subject());
                if (there == null || !there.has(laterHalf, _ -> true)) {
                    count += countsIdle ? 1 : 0;
                } else if (!there.isServedIn(window)
                        && !there.until(window.to()).isEmpty()
                        && there.until(window.to()).getLast().kind() != Answers.Kind.SERVED) {
                    count++;
                }
            }
            if (known.values().stream().anyMatch(it -> it.isServedIn(window))
                    || window.to() == span.to() && countsIdle) {
                most = Math.max(most, count);
            }
        }
        return most;
    }

    private Pending pending(Symptom symptom, Answers answers, String description) {
        return new Pending(
                symptom,
                answers.host(),
                answers.method(),
                description,
                recovery.loadPeriod,
                recovery.moreLoad,
                OptionalInt.empty());
    }
}
