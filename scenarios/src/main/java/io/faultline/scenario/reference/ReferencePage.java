package io.faultline.scenario.reference;

import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// A page of the generated reference manual, printed by `faultline help NAME` and written as
/// Markdown to `docs/reference`.
///
/// @param name the name of the page and of its file
/// @param description a one-line summary
/// @param sectionSupplier generates the sections
public record ReferencePage(
        String name, String description, Supplier<List<ReferenceSection>> sectionSupplier) {

    public List<ReferenceSection> sections() {
        return sectionSupplier.get();
    }

    /// The page as Markdown.
    public String markdown() {
        return "# %s\n\n%s. Also available as `faultline help %s`.\n"
                        .formatted(capitalized(name), capitalized(description), name)
                + sections().stream()
                        .map(section -> "\n" + section.markdown())
                        .collect(Collectors.joining());
    }

    private static String capitalized(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}
