package io.faultline.report;

import io.faultline.model.Definition;
import io.faultline.report.diagnosis.Diagnosis;
import io.faultline.report.html.Html;
import io.faultline.report.metric.Metric;
import io.faultline.report.verdict.CheckId;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Occurrence;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The glossary of the HTML report: looks up the one-sentence definition of an expectation, finding
/// or metric by name, and renders the name so that a click reveals the definition.
///
/// @param extraDefinitions definitions by name, in addition to the built-in metrics, findings and
///   occurrences
public record TermDefinitions(Map<String, String> extraDefinitions) {

    private static final Pattern NAME_PATTERN = Pattern.compile("([a-z][a-z0-9.-]*).*");
    private static final Map<String, String> DEFINITIONS =
            definitionsByName(); // looked up, never iterated

    private static Map<String, String> definitionsByName() {
        var all = new HashMap<String, String>();
        Metric.all().forEach(it -> all.put(it.key(), it.description()));
        Diagnosis.all().forEach(it -> all.put(it.name(), it.description()));
        Arrays.stream(Occurrence.values()).forEach(it -> all.put(it.label(), definition(it)));
        return all;
    }

    private static String definition(Occurrence it) {
        try {
            return Occurrence.class.getField(it.name()).getAnnotation(Definition.class).value();
        } catch (NoSuchFieldException e) {
            throw new AssertionError("every enum constant must have a field", e);
        }
    }

    /// The definition of a name such as `quorum-lost`, `recovery.latency p99<10s` or
    /// `quorum-loss{permanent}`; empty if the name is unknown.
    Optional<String> definitionOf(String name) {
        var matcher = NAME_PATTERN.matcher(name);
        return matcher.matches()
                ? Optional.ofNullable(extraDefinitions.get(matcher.group(1)))
                        .or(() -> Optional.ofNullable(DEFINITIONS.get(matcher.group(1))))
                        .map(text -> Html.capitalise(text) + ".")
                : Optional.empty();
    }

    /// Writes a name that expands to its definition.
    public void writeExpandableTerm(String name, Html html) {
        writeExpandableTerm(name, definitionOf(name), html);
    }

    /// Writes the name of a check, with the meaning of its key.
    public void writeExpandableTerm(CheckId check, Html html) {
        var term =
                switch (check.kind()) {
                    case NEVER, SOMETIMES, EVENTUALLY -> check.key();
                    default -> check.name();
                };
        var shown = check.kind() == CheckKind.TOLERATES ? check.name() : check.label();
        // The definition is that of the failure, which must not read as a statement about the run.
        writeExpandableTerm(
                shown,
                definitionOf(term)
                        .map(it -> check.kind() == CheckKind.NEVER ? "Violated if: " + it : it),
                html);
    }

    private static void writeExpandableTerm(String name, Optional<String> meaning, Html html) {
        if (meaning.isEmpty()) {
            html.appendElement("code", name);
            return;
        }
        html.write(
                "<details class=\"meaning\"><summary><code>%s</code></summary><p>%s</p></details>",
                name, meaning.get());
    }
}
