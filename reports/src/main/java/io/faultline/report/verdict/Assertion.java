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
    public static final Assertion SETUP_COMPLETE =
            new Assertion(AssertionType.REACHABLE, "setup complete");

    /// The prefix of every line that the SDK writes.
    private static final Pattern LINE_PREFIX = Pattern.compile("\\{ *\"antithesis_");

    private static final String ASSERTION_KEY = "antithesis_assert";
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
    public static boolean isSdkLine(String line) {
        return line.startsWith("{") && LINE_PREFIX.matcher(line).lookingAt();
    }

    /// Parses a line that the [Antithesis SDK](https://antithesis.com/docs/using_antithesis/sdk/)
    /// writes for an assertion, or when setup is complete.
    ///
    /// @return empty for any other line
    public static Optional<Reached> in(String line) {
        return Message.in(line)
                .flatMap(message ->
                        switch (message.key) {
                            case ASSERTION_KEY ->
                                    message.toAssertion()
                                            .filter(_ -> message.isFlagSet("hit"))
                                            .map(it ->
                                                    new Reached(
                                                            it, message.isFlagSet("condition")));
                            case SETUP_KEY -> Optional.of(new Reached(SETUP_COMPLETE, true));
                            default -> Optional.empty();
                        });
    }

    /// Whether a line is the SDK's `setup_complete` signal.
    public static boolean isSetupComplete(String line) {
        return line.contains(SETUP_KEY)
                && Message.in(line).filter(it -> SETUP_KEY.equals(it.key)).isPresent();
    }

    /// The assertion that a line names, whether it reports an evaluation or only declares it.
    static Optional<Assertion> parseAssertion(String line) {
        return Message.in(line)
                .filter(it -> ASSERTION_KEY.equals(it.key))
                .flatMap(Message::toAssertion);
    }

    /// Whether a line is meant to report an assertion, but lacks what is needed to check it.
    static boolean isMalformed(String line) {
        return line.contains('"' + ASSERTION_KEY + '"')
                && Message.in(line)
                        .filter(it ->
                                !ASSERTION_KEY.equals(it.key)
                                        || it.toAssertion().isPresent()
                                                && it.hasHitAndConditionFlags())
                        .isEmpty();
    }

    /// The first field of a line, and the scalar fields of its value.
    private record Message(String key, Map<String, String> values) {

        static Optional<Message> in(String line) {
            if (!isSdkLine(line)) {
                return Optional.empty();
            }
            try (var json = Json.parser(line.getBytes(StandardCharsets.UTF_8))) {
                json.nextToken();
                json.nextToken();
                var key = json.currentName();
                json.nextToken();
                return Optional.of(new Message(key, readScalarFields(json)));
            } catch (JacksonException e) {
                return Optional.empty(); // A program may print what it likes.
            }
        }

        boolean isFlagSet(String flag) {
            return "true".equals(values.get(flag));
        }

        boolean hasHitAndConditionFlags() {
            return Stream.of("hit", "condition")
                    .allMatch(it -> isFlagSet(it) || "false".equals(values.get(it)));
        }

        Optional<Assertion> toAssertion() {
            return AssertionType.named(values.getOrDefault("display_type", ""))
                    .or(() ->
                            AssertionType.of(
                                    values.getOrDefault("assert_type", ""), isFlagSet("must_hit")))
                    .map(type ->
                            new Assertion(
                                    type,
                                    values.getOrDefault("message", values.getOrDefault("id", ""))));
        }
    }

    /// Reads the scalar fields of a JSON object.
    private static Map<String, String> readScalarFields(JsonParser json) {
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
        return demand + " \"" + Printable.sanitize(message) + '"';
    }
}
