package io.faultline.scenario.format;

import io.faultline.kernel.Observation;
import io.faultline.model.Kind;
import io.faultline.model.RegexLiteral;
import io.faultline.model.observation.CallObserved;
import io.faultline.report.course.Aside;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Some of the components of one kind of record, with the values that they shall have; written
/// `status-changed: { partition: P1, to: failed }`. A text may be a [regular
/// expression][RegexLiteral].
///
/// @param <T> the sealed family that the kind belongs to
/// @param kind the kind, one of the records that the family permits
/// @param values by name of the component, in kebab-case; the components that are left out may have
///   any value
public record Pattern<T>(Class<? extends T> kind, Map<String, Object> values) {

    public Pattern {
        var ordered = new LinkedHashMap<String, Object>();
        for (var component : Component.of(kind)) {
            var name = Kind.kebab(component.name());
            if (values.containsKey(name)) {
                ordered.put(name, values.get(name));
            }
        }
        if (ordered.size() < values.size()) {
            throw new IllegalArgumentException(
                    Kind.name(kind) + " does not have all of " + values.keySet());
        }
        values = Collections.unmodifiableMap(ordered);
    }

    /// Whether `what` is of this kind and has these values.
    public boolean matches(Object what) {
        return meant().isInstance(what) && agreements(what) == values.size();
    }

    /// Whether something that was observed in a run is of this kind and has these values. Of
    /// beliefs and decisions only those of the controller in charge count, unless another is asked
    /// for.
    ///
    /// @param what the observation, as the controller in charge sees the run
    /// @param actor who observed it
    /// @param by who has to have observed it; any actor if left out
    public boolean matches(Observation what, String actor, Optional<String> by) {
        return isAskedFor(what, by)
                && by.map(actor::equals).orElse(true)
                && matches(Aside.unwrap(what));
    }

    /// Whether something that was observed in a run is of this kind, whatever its values.
    public boolean isOfKind(Observation what, Optional<String> by) {
        return isAskedFor(what, by) && meant().isInstance(Aside.unwrap(what));
    }

    private boolean isAskedFor(Observation what, Optional<String> by) {
        boolean isOfOthers = what instanceof Aside;
        return meant() == kind ? !isOfOthers || by.isPresent() : isOfOthers;
    }

    /// The kind of the observations that it matches, by whatever name the file calls it.
    public Class<?> meant() {
        return FormerName.resolveAlias(kind);
    }

    /// How many of the values a record of this kind has.
    public long agreements(Object what) {
        return Component.of(meant()).stream()
                .filter(component -> values.containsKey(Kind.kebab(component.name())))
                .filter(component ->
                        isMeant(values.get(Kind.kebab(component.name())), component.of(what))
                                || what instanceof CallObserved call
                                        && "call".equals(component.name())
                                        && values.get("call") instanceof String name
                                        && CallObserved.isNamed(call.call(), name))
                .count();
    }

    private static boolean isMeant(Object wanted, Object value) {
        return wanted instanceof RegexLiteral sought ? sought.matches(value) : wanted.equals(value);
    }

    /// A record as a pattern of this kind would have to be written to match it, as far as the
    /// components go that this pattern names; with all of them if it names none.
    public String asSeenIn(Object what) {
        var given = values.isEmpty() ? components() : values.keySet();
        var seen = new LinkedHashMap<String, Object>();
        for (var component : Component.of(what.getClass())) {
            var name = Kind.kebab(component.name());
            if (given.contains(name)) {
                seen.put(name, component.of(what));
            }
        }
        return seen.isEmpty() ? name() : name() + " " + Unbinder.inline(seen);
    }

    private Set<String> components() {
        return Component.of(kind).stream()
                .map(component -> Kind.kebab(component.name()))
                .collect(Collectors.toSet());
    }

    /// The name of the kind in files.
    public String name() {
        return Kind.name(kind);
    }

    @Override
    public String toString() {
        return values.isEmpty() ? name() : name() + " " + Unbinder.inline(values);
    }
}
