package io.faultline.model.runtime.patch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Parses a resource that lists JDK fields for the JDK patcher, such as `per-process-statics.txt`.
///
/// A line holds a class name followed by field names, separated by single spaces. An indented line
/// continues the previous class. A line that starts with `#` is a comment.
final class FieldList {

    private FieldList() {}

    /// Returns the full names of the fields, in the order of the file.
    static List<String> read(String resource) {
        var fields = new ArrayList<String>();
        var type = "";
        for (var line : readContentLines(resource)) {
            var words = List.of(line.strip().split(" "));
            if (!line.startsWith(" ")) {
                type = words.getFirst();
                words = words.subList(1, words.size());
            }
            for (var field : words) {
                fields.add(type + "." + field);
            }
        }
        return fields;
    }

    /// Returns the lines that are neither blank nor comments.
    static List<String> readContentLines(String resource) {
        try (var in = FieldList.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException(
                        "this build of Faultline lacks " + resource + "; build it again");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
