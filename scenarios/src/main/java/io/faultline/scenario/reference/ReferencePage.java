package io.faultline.scenario.reference;

import java.util.List;
import java.util.function.Supplier;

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
}
