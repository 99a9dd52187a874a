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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// An Antithesis SDK assertion in the code of a program under test, identified by its type and
/// message. Also parses the JSON lines that the SDK emits when an assertion is evaluated.
public record Assertion(AssertionType demand, String message) {

    /// Represents the SDK's `setup_complete` signal, which means that faults may begin.
    public static final Assertion SETUP = new Assertion(AssertionType.REACHABLE, "setup complete");

    /// The prefix of every line that the SDK writes.
    private static final Pattern BEGIN = Pattern.compile("\\{ *\"antithesis_");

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
        return line.startsWith("{") && BEGIN.matcher(line).lookingAt();
    }

    /// Parses a line that the [Antithesis SDK](https://antithesis.com/docs/using_antithesis/sdk/)
    /// writes for an assertion, or when setup is complete.
    ///
    /// @return empty for any other line
    public static Optional<Reached> in(String line) {
        return Message.in(line)
                .flatMap(message ->
                        switch (message.key) {
                            case ASSERTION ->
                                    message.assertion()
                                            .filter(_ -> message.is("hit"))
                                            .map(it -> new Reached(it, message.is("condition")));
                            case SETUP_KEY -> Optional.of(new Reached(SETUP, true));
                            default -> Optional.empty();
                        });
    }

    /// The assertion that a line names, whether it reports an evaluation or only declares it.
    static Optional<Assertion> namedIn(String line) {
        return Message.in(line).filter(it -> ASSERTION.equals(it.key)).flatMap(Message::assertion);
    }

    /// Whether a line is meant to report an assertion, but lacks what is needed to check it.
    static boolean isMalformed(String line) {
        return line.contains('"' + ASSERTION + '"')
                && Message.in(line)
                        .filter(it ->
                                !ASSERTION.equals(it.key)
                                        || it.assertion().isPresent() && it.hasFlags())
                        .isEmpty();
    }

    /// The first field of a line, and the scalar fields of its value.
    private record Message(String key, Map<String, String> values) {

        static Optional<Message> in(String line) {
            if (!isOne(line)) {
                return Optional.empty();
            }
            try (var json = Json.parser(line.getBytes(StandardCharsets.UTF_8))) {
                json.nextToken();
                json.nextToken();
                var key = json.currentName();
                json.nextToken();
                return Optional.of(new Message(key, Assertion.values(json)));
            } catch (JacksonException e) {
                return Optional.empty(); // A program may print what it likes.
            }
        }

        boolean is(String flag) {
            return "true".equals(values.get(flag));
        }

        boolean hasFlags() {
            return Stream.of("hit", "condition")
                    .allMatch(it -> is(it) || "false".equals(values.get(it)));
        }

        Optional<Assertion> assertion() {
            return AssertionType.named(values.getOrDefault("display_type", ""))
                    .or(() ->
                            AssertionType.of(
                                    values.getOrDefault("assert_type", ""), is("must_hit")))
                    .map(type ->
                            new Assertion(
                                    type,
                                    values.getOrDefault("message", values.getOrDefault("id", ""))));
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

    /// As in `always "the balance is positive"`.
    @Override
    public String toString() {
        return demand + " \"" + Printable.of(message) + '"';
    }
}
