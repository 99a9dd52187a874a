package io.faultline.scenario.program;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// An entry of `volumes`, in the short syntax of Compose: `[SOURCE:]TARGET[:ro]`.
///
/// @param source the real file or directory of a bind mount; empty for a volume, whose name does
///   not matter
/// @param target an absolute path in the container
public record Volume(Optional<String> source, String target, boolean isReadOnly) {
    /// The options that only concern a real engine.
    private static final Set<String> IGNORED_OPTIONS =
            Set.of("rw", "z", "Z", "cached", "delegated", "consistent");

    /// @throws IllegalArgumentException if the text has another syntax
    public static Volume parse(String text) {
        var parts = new ArrayList<>(List.of(text.split(":", -1)));
        var options =
                parts.size() > 1 && !parts.getLast().startsWith("/")
                        ? List.of(parts.removeLast().split(","))
                        : List.<String>of();
        var target = parts.removeLast();
        var source = String.join(":", parts);
        if (!target.startsWith("/")
                || Path.of(target).normalize().getNameCount() == 0
                || options.stream()
                        .anyMatch(it -> !"ro".equals(it) && !IGNORED_OPTIONS.contains(it))) {
            throw new IllegalArgumentException(
                    "a volume must be ./SOURCE:/TARGET, NAME:/TARGET or /TARGET, optionally followed by :ro; got '%s'"
                            .formatted(text));
        }
        return new Volume(
                Optional.of(source).filter(it -> it.startsWith(".") || it.contains("/")),
                Path.of(target).normalize().toString(),
                options.contains("ro"));
    }

    /// Rewrites the source of a bind mount. Any other text is unchanged.
    public static String withSource(String text, UnaryOperator<String> change) {
        try {
            return parse(text)
                    .source
                    .map(it -> {
                        var changed = change.apply(it);
                        return (changed.startsWith("/") || changed.startsWith(".") ? "" : "./")
                                + changed
                                + text.substring(it.length());
                    })
                    .orElse(text);
        } catch (IllegalArgumentException _) {
            return text; // The binder reports it.
        }
    }
}
