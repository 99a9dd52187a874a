package io.faultline.scenario.format;

import io.faultline.scenario.format.Yaml.Entry;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Values that a file names once and refers to elsewhere: `$name` or `$(name)` stands for the
/// value, alone or inside a text; `$$` is a dollar sign.
public final class Parameters {
    private final Map<String, Entry> parameters = new LinkedHashMap<>();
    private final Set<String> used = new HashSet<>();
    private final Problems problems;

    private Parameters(Problems problems) {
        this.problems = problems;
    }

    /// Puts values in place of references.
    ///
    /// @param key the key of the mapping that holds the parameters
    /// @param taken names that a parameter cannot have
    public static Mapping fill(Mapping root, String key, List<String> taken, Problems problems) {
        var parameters = new Parameters(problems);
        parameters.declare(root, key, taken);
        var filled =
                root.mapValues(e -> e.name().equals(key) ? e.value() : parameters.fill(e.value()));
        parameters.refuseUnused();
        return filled;
    }

    /// The parameter that a value consists of, as in `$name` or `$(name)`.
    public static Optional<String> reference(Yaml value) {
        return value instanceof Scalar(_, var text, _) && text.startsWith("$")
                ? Optional.of(text.substring(1).replaceFirst("^\\((.*)\\)$", "$1"))
                        .filter(Parameters::isName)
                : Optional.empty();
    }

    /// The parameters that nothing refers to.
    public static List<String> unused(Mapping root, String key) {
        var parameters = new Parameters(new Problems());
        parameters.declare(root, key, List.of());
        parameters.fill(root.with(key, null));
        return parameters.parameters.keySet().stream()
                .filter(name -> !parameters.used.contains(name))
                .toList();
    }

    /// Makes sure that no text of a tree is taken for a reference: the inverse of [#fill], if there
    /// are no parameters.
    public static Mapping protect(Mapping root) {
        return (Mapping) protect((Yaml) root);
    }

    /// As [#protect(Mapping)], for a part of a tree.
    public static Yaml protect(Yaml node) {
        return node.mapScalars(it -> it.withText(it.text().replace("$", "$$")));
    }

    private void declare(Mapping root, String key, List<String> taken) {
        if (!(root.get(key).orElse(null) instanceof Mapping declared)) {
            return;
        }
        for (var entry : declared.entries()) {
            var place = entry.key().place();
            if (!isName(entry.name())) {
                problems.add(
                        place,
                        "a parameter name must consist of letters, digits and _; got '%s'"
                                .formatted(entry.name()));
                used.add(entry.name());
            } else if (taken.contains(entry.name())) {
                problems.add(
                        place,
                        "a parameter must not be named '%s', which is the name of a setting"
                                .formatted(entry.name()));
                used.add(entry.name());
            }
            if (entry.value() instanceof Scalar value && value.text().contains("$")) {
                problems.add(value.place(), "a parameter must not refer to another parameter");
                parameters.put(entry.name(), new Entry(entry.key(), refused(value)));
            } else {
                parameters.put(entry.name(), entry);
            }
        }
    }

    private void refuseUnused() {
        parameters.forEach((name, entry) -> {
            if (!used.contains(name)) {
                problems.add(
                        entry.key().place(),
                        "parameter '%s' is never used; refer to it as $%s, or remove it"
                                .formatted(name, name));
            }
        });
    }

    private Yaml fill(Yaml node) {
        return node.mapScalars(it -> it.text().contains("$") ? fill(it) : it);
    }

    private Scalar fill(Scalar scalar) {
        var text = scalar.text();
        var filled = new StringBuilder();
        var place = scalar.place();
        int at = 0;
        for (int dollar = text.indexOf('$'); dollar >= 0; dollar = text.indexOf('$', at)) {
            filled.append(text, at, dollar);
            boolean bracket = text.startsWith("(", dollar + 1);
            int from = dollar + (bracket ? 2 : 1);
            int to = from;
            while (to < text.length() && isNamePart(text.charAt(to), to == from)) {
                to++;
            }
            if (text.startsWith("$$", dollar)
                    || to == from
                    || bracket && !text.startsWith(")", to)) {
                if (isBraced(scalar, dollar)) {
                    return refused(scalar);
                }
                filled.append('$');
                at = dollar + (text.startsWith("$$", dollar) ? 2 : 1);
                continue;
            }
            at = bracket ? to + 1 : to;
            var value = value(scalar, text.substring(from, to));
            if (value == null) {
                return refused(scalar);
            }
            place = place.noted("parameter '" + text.substring(from, to) + "'");
            if (dollar == 0 && at == text.length()) {
                return new Scalar(place, value.text(), value.type());
            }
            filled.append(value.text());
        }
        return new Scalar(place, filled.append(text.substring(at)).toString(), scalar.type());
    }

    /// The value of a parameter, or null if there is none, which is said.
    private Scalar value(Scalar reference, String name) {
        used.add(name);
        var entry = parameters.get(name);
        if (entry == null) {
            problems.add(
                    reference.place(),
                    "unknown parameter '%s'%s%s"
                            .formatted(
                                    name,
                                    Names.known(name, parameters.keySet()),
                                    environmentHint(name)));
            return null;
        }
        // Anything else is reported where the parameter is declared.
        return entry.value() instanceof Scalar value && value.type() != Yaml.Type.REFUSED
                ? value
                : null;
    }

    private static String environmentHint(String name) {
        return isVariableName(name)
                ? "; for a dollar sign, write $$, and for a variable of your environment,"
                        + " private:current:"
                        + name
                : "";
    }

    private static boolean isVariableName(String name) {
        return !name.isEmpty() && Character.isUpperCase(name.charAt(0));
    }

    private static Scalar refused(Scalar scalar) {
        return new Scalar(scalar.place(), scalar.text(), Yaml.Type.REFUSED);
    }

    private boolean isBraced(Scalar scalar, int dollar) {
        var text = scalar.text();
        int end = text.indexOf('}', dollar);
        if (!text.startsWith("${", dollar) || end < 0) {
            return false;
        }
        var name = text.substring(dollar + 2, end);
        used.add(name);
        problems.add(
                scalar.place(),
                "'${%s}' is not a reference, because braces are YAML syntax — did you mean '$%s'?"
                                .formatted(name, name)
                        + (isVariableName(name)
                                ? " For a variable of your environment, write private:current:"
                                        + name
                                : ""));
        return true;
    }

    private static boolean isName(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (!isNamePart(name.charAt(i), i == 0)) {
                return false;
            }
        }
        return !name.isEmpty();
    }

    private static boolean isNamePart(char c, boolean first) {
        return c >= 'a' && c <= 'z'
                || c >= 'A' && c <= 'Z'
                || c == '_'
                || !first && c >= '0' && c <= '9';
    }

    /// The names of the parameters of a file.
    public static List<String> names(Mapping root, String key) {
        return root.get(key).orElse(null) instanceof Mapping(_, var entries)
                ? entries.stream().map(Entry::name).toList()
                : List.of();
    }
}
