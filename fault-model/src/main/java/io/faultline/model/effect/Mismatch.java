package io.faultline.model.effect;

import io.faultline.model.effect.Difference.Type;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A step whose effects differ from its baseline.
///
/// @param witness the trace index of its [EffectsDiffer]
/// @param fault the position of the latest fault before it
/// @param request as `Step.name`
public record Mismatch(int witness, int fault, String request, Deviation deviation) {

    /// Its differences. If it lacks effects on several targets, these form one difference, which is
    /// named after the request.
    ///
    /// @param tolerated the labels of those that do not count
    public List<Difference> differences(Collection<String> tolerated) {
        var fromComplete = without(tolerated, deviation.fromComplete());
        var fromNone = deviation.fromNone().map(it -> without(tolerated, it));
        var lacking = fromComplete.stream().filter(Difference::isShortfall).toList();
        var all = new ArrayList<>(fromComplete);
        all.removeAll(lacking);
        // A failed request that has had none of its own effects lacks none.
        if (fromNone.map(it -> it.stream().anyMatch(each -> each.type() != Type.EXTRA))
                .orElse(true)) {
            all.addAll(lacking.size() > 1 ? List.of(merge(lacking, fromNone)) : lacking);
        }
        return without(tolerated, all);
    }

    private Difference merge(List<Difference> lacking, Optional<List<Difference>> fromNone) {
        var detail = "effects on " + targetsOf(lacking) + " are missing";
        return fromNone.map(it ->
                        new Difference(
                                Type.HALF_DONE,
                                request,
                                detail + ", but there are some on " + targetsOf(it)))
                .orElseGet(() -> new Difference(Type.MISSING, request, detail));
    }

    private static String targetsOf(List<Difference> differences) {
        return differences.stream().map(Difference::target).collect(Collectors.joining(", "));
    }

    private static List<Difference> without(
            Collection<String> labels, List<Difference> differences) {
        return differences.stream().filter(it -> !labels.contains(it.label())).toList();
    }
}
