package io.faultline.report.verdict;

import io.faultline.report.json.Json;
import io.faultline.report.text.Printable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// An Antithesis SDK assertion in the code of a program under test, identified by its type and
/// message. Also parses the JSON lines that the SDK emits when an assertion is evaluated.
public record Assertion(AssertionType demand, String message) {

    /// Represents the SDK's `setup_complete` signal, which means that faults may begin.
    public static final Assertion SETUP = new Assertion(AssertionType.REACHABLE, "setup complete");

    /// The prefix of every line that the SDK writes.
    private static final String BEGIN = "{\"antithesis_";

    private static final String ASSERTION = "antithesis_assert";
    private static final String SETUP_KEY = "antithesis_setup";

    /// A program has reached an assertion.
    ///
    /// @param condition whether its condition held
    public record Reached(Assertion assertion, boolean condition) {

        /// As in `always "the balance is positive": true`.
        @Override
        public String toString() {
            return assertion + ": " + condition;
        }
    }

    /// Whether a line is one that the SDK writes.
    public static boolean isOne(String line) {
        return line.startsWith(BEGIN);
    }

    /// Parses a line that the [Antithesis SDK](https://antithesis.com/docs/using_antithesis/sdk/)
    /// writes for an assertion, or when setup is complete.
    ///
    /// @return empty for any other line
    public static Optional<Reached> in(String line) {
        if (!isOne(line)) {
            return Optional.empty();
        }
        try (var json = Json.parser(line.getBytes(StandardCharsets.UTF_8))) {
            json.nextToken();
            json.nextToken();
            var key = json.currentName();
            json.nextToken();
            var values = values(json);
            return switch (key) {
                case ASSERTION -> reached(values);
                case SETUP_KEY -> Optional.of(new Reached(SETUP, true));
                default -> Optional.empty();
            };
        } catch (JacksonException e) {
            return Optional.empty(); // A program may print what it likes.
        }
    }

    /// Reads the scalar fields of a JSON object.
    private static Map<String, String> values(JsonParser json) {
        var values = new HashMap<String, String>();
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            var name = json.currentName();
            if (json.nextToken().isScalarValue()) {
                values.put(name, json.getString());
            } else {
                json.skipChildren();
            }
        }
        return values;
    }

    private static Optional<Reached> reached(Map<String, String> values) {
        return AssertionType.named(values.getOrDefault("display_type", ""))
                .filter(_ -> "true".equals(values.get("hit")))
                .map(demand ->
                        new Reached(
                                new Assertion(demand, values.getOrDefault("message", "")),
                                "true".equals(values.get("condition"))));
    }

    /// As in `always "the balance is positive"`.
    @Override
    public String toString() {
        return demand + " \"" + Printable.of(message) + '"';
    }
}
