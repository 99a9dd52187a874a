package io.faultline.scenario.reference;

import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// A page of the reference: what `faultline help NAME` prints, and a file in `docs/reference`.
///
/// @param name its name, also that of the file
/// @param about what it has, in one line
/// @param contents makes its sections
public record Page(String name, String about, Supplier<List<Section>> contents) {

    /// What it consists of.
    public List<Section> sections() {
        return contents.get();
    }

    /// The page as a file of the manual.
    public String markdown() {
        return "# %s\n\n%s. Also available as `faultline help %s`.\n"
                        .formatted(capitalized(name), capitalized(about), name)
                + sections().stream()
                        .map(section -> "\n" + section.markdown())
                        .collect(Collectors.joining());
    }

    private static String capitalized(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}
