package io.faultline.report.invariant.history;

import io.faultline.model.Kind;
import io.faultline.model.history.Operation;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A parsed line of a client program's output that reports an invocation or a response, such as
/// `call 7: write x 3` or `call 7 returned`. Client histories are built from these lines.
///
/// @param prefixWord the word before `call` without its digits, which tells a client's call lines
///   from the log lines of its libraries; empty at the start of a line
record CallLine(String prefixWord, String id, Content content) {

    /// The part of a line after the call's number.
    sealed interface Content {}

    record Invocation(Operation operation, String object, List<String> values) implements Content {}

    record Response(String result) implements Content {}

    /// The response to an `add` whose item has got its id from the service.
    record Assignment(String id) implements Content {}

    record Refusal() implements Content {}

    /// The client has stopped waiting.
    record NoAnswer() implements Content {}

    /// Text that is none of the above.
    ///
    /// @param isInvocation whether it has the form of an invocation
    record Unknown(String text, boolean isInvocation) implements Content {}

    private static final Map<String, Operation> OPERATIONS_BY_VERB =
            Arrays.stream(Operation.values()).collect(Collectors.toMap(Kind::name, it -> it));

    /// An identifier has a digit or is followed by a colon.
    private static final Pattern CALL =
            compileIgnoringCase(
                    "\\bcall(?:\\s*+#?((?=[\\w.-]*\\d)[\\w.-]++)|\\s++([\\w.-]++)(?=:)|(?=:))\\s*+(:?)\\s*+");

    private static final Pattern RESPONSE =
            compileIgnoringCase("return(?:ed|s)?(?::\\s|:?$|\\s)(.*)");
    private static final Pattern ASSIGNMENT = compileIgnoringCase("was assigned (\\S+)");
    private static final Pattern REFUSAL =
            compileIgnoringCase("(?:was )?refused(?:[.:,]?|[:,]?\\s.*)");
    private static final Pattern NO_ANSWER =
            compileIgnoringCase("(?:has no answer|no answer|timed out|timeout|failed|threw)\\b.*");
    private static final Pattern SPACE = Pattern.compile("\\s+");
    private static final Pattern DIGITS = Pattern.compile("\\d+");

    private static Pattern compileIgnoringCase(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    }

    /// The first well-formed mention of a call in a line, or else the first malformed one.
    static Optional<CallLine> parse(String line) {
        if (!line.contains("call") && !line.contains("Call") && !line.contains("CALL")) {
            return Optional.empty();
        }
        CallLine malformed = null;
        var call = CALL.matcher(line);
        while (call.find()) {
            var id = call.group(1) == null ? call.group(2) : call.group(1);
            var text = line.substring(call.end()).strip();
            boolean hasColon = !call.group(3).isEmpty();
            var content =
                    id == null ? new Unknown(text, isOperationVerb(text)) : content(text, hasColon);
            var parsed =
                    new CallLine(prefixWord(line, call.start()), id == null ? "" : id, content);
            if (!(content instanceof Unknown)) {
                return Optional.of(parsed);
            }
            malformed = malformed == null ? parsed : malformed;
        }
        return Optional.ofNullable(malformed);
    }

    private static String prefixWord(String line, int start) {
        var before = line.substring(0, start).stripTrailing();
        return DIGITS.matcher(before.substring(before.lastIndexOf(' ') + 1)).replaceAll("0");
    }

    private static boolean isOperationVerb(String text) {
        return OPERATIONS_BY_VERB.containsKey(SPACE.split(text, 2)[0].toLowerCase(Locale.ROOT));
    }

    private static Content content(String text, boolean hasColon) {
        var response = RESPONSE.matcher(text);
        if (response.matches()) {
            return new Response(response.group(1).strip());
        }
        var assignment = ASSIGNMENT.matcher(text);
        if (assignment.matches()) {
            return new Assignment(assignment.group(1));
        }
        if (REFUSAL.matcher(text).matches()) {
            return new Refusal();
        }
        if (NO_ANSWER.matcher(text).matches()) {
            return new NoAnswer();
        }
        var words = SPACE.split(text, 3);
        var operation = OPERATIONS_BY_VERB.get(words[0].toLowerCase(Locale.ROOT));
        if (operation == null || words.length < 2 || !hasColon) {
            return new Unknown(text, hasColon || operation != null);
        }
        return parseArguments(operation, words[1], words.length > 2 ? words[2] : "")
                .<Content>map(values -> new Invocation(operation, words[1], values))
                .orElseGet(() -> new Unknown(text, true));
    }

    /// The arguments of an operation. A single argument may contain spaces.
    private static Optional<List<String>> parseArguments(
            Operation operation, String object, String text) {
        var values =
                switch (operation) {
                    case READ, TAKE, ACQUIRE, RELEASE -> text.isEmpty() ? List.<String>of() : null;
                    case WRITE, ADD, REMOVE, CONTAINS, APPEND, SCAN ->
                            text.isEmpty() ? null : List.of(text);
                    case LIST, BALANCES -> List.of(text.isEmpty() ? object : text);
                    case TRANSFER ->
                            SPACE.split(text).length == 3 ? List.of(SPACE.split(text)) : null;
                    case TRANSACTION -> Transaction.isWellFormed(text) ? List.of(text) : null;
                    case SWAP -> SPACE.split(text).length == 2 ? List.of(SPACE.split(text)) : null;
                };
        return Optional.ofNullable(values);
    }
}
