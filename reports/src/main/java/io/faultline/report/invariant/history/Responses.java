package io.faultline.report.invariant.history;

import io.faultline.kernel.Trace;
import io.faultline.model.history.Operation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Normalises the textual responses that clients printed for the calls on one object, before the
/// history is checked. The values written to the object decide whether `null`, brackets, commas and
/// spaces are syntax or part of a value.
final class Responses {

    private static final Pattern SPACE = Pattern.compile("\\s+");
    private static final Pattern COMMA = Pattern.compile("[\\s,]+");

    private final Trace trace;
    private final Set<String> writtenValues = new HashSet<>(); // order does not matter
    private final boolean hasBrackets;
    private final boolean hasCommas;
    private final boolean hasAnsweredListCall;
    private final boolean isList;
    private final List<Call> calls = new ArrayList<>();
    private final List<UnparsedLine> unparsedLines = new ArrayList<>();

    Responses(List<Call> reported, Trace trace) {
        this.trace = trace;
        for (var call : reported) {
            if (call.is(Operation.WRITE)
                    || call.is(Operation.SWAP)
                    || call.is(Operation.ADD)
                    || call.is(Operation.APPEND)) {
                writtenValues.add(call.values().getLast());
            }
        }
        hasBrackets = writtenValues.stream().anyMatch(value -> value.startsWith("["));
        hasCommas = writtenValues.stream().anyMatch(value -> value.contains(","));
        hasAnsweredListCall =
                reported.stream().anyMatch(call -> call.is(Operation.LIST) && !call.isOpen());
        isList = reported.stream().anyMatch(call -> call.is(Operation.APPEND));
        reported.forEach(this::read);
    }

    List<Call> calls() {
        return calls;
    }

    List<UnparsedLine> unparsedLines() {
        return unparsedLines;
    }

    private void read(Call call) {
        if (isList && call.is(Operation.SWAP)) {
            reject(
                    call,
                    call.begin(),
                    "swaps a list; use only read, write and append",
                    "swap " + call.object());
        }
        if ((call.is(Operation.ADD) && hasAnsweredListCall || call.is(Operation.APPEND))
                && SPACE.matcher(call.item()).find()) {
            var problem =
                    "adds an item that contains a space; remove the space, because spaces separate"
                            + " the items of a list";
            reject(call, call.begin(), problem, "add " + call.object());
        }
        var result =
                call.result().equals("null") && !writtenValues.contains("null")
                        ? ""
                        : call.result();
        var flag = result.length() > Call.FALSE.length() ? "" : result.toLowerCase(Locale.ROOT);
        boolean isFlag = flag.equals(Call.TRUE) || flag.equals(Call.FALSE);
        switch (call.operation()) {
            case READ -> add(call, isList ? normaliseItems(result) : result);
            case WRITE, RELEASE, APPEND, TRANSFER -> add(call, "");
            case ADD -> add(call, isFlag ? flag : "");
            case ACQUIRE -> {
                if (!flag.equals(Call.FALSE)) { // as from tryLock
                    add(call, "");
                }
            }
            case SWAP, REMOVE, CONTAINS -> {
                if (!isFlag && !result.isEmpty()) {
                    reject(call, call.end(), "must return true or false", "");
                }
                add(call, isFlag ? flag : "");
            }
            case LIST, SCAN -> add(call, normaliseItems(result));
            case BALANCES ->
                    addIf(
                            ConservedTotal.total(normaliseItems(result)).isPresent(),
                            call,
                            normaliseItems(result),
                            "must return numbers");
            case TRANSACTION ->
                    addIf(
                            Transaction.hasMatchingResponse(call),
                            call,
                            result,
                            "must return one list in brackets for each read, as in [1 2] []");
            case TAKE -> {
                if (writtenValues.contains(result)) {
                    add(call, result);
                } else { // nothing, or a batch
                    List.of(normaliseItems(result).split(" ")).forEach(item -> add(call, item));
                }
            }
        }
    }

    private void add(Call call, String result) {
        calls.add(call.withResponse(call.end(), result));
    }

    /// A call whose response is not understood stays open.
    private void addIf(boolean isUnderstood, Call call, String result, String problem) {
        if (isUnderstood || call.isOpen()) {
            add(call, result);
        } else {
            reject(call, call.end(), problem, "");
            calls.add(call.withoutResponse());
        }
    }

    private void reject(Call call, int entry, String problem, String invocation) {
        var line = trace.get(entry).what().toString();
        unparsedLines.add(new UnparsedLine(entry, call.client(), line, problem, invocation));
    }

    /// The items of `a b`, `a,b` or `[a, b]`, separated by single spaces.
    private String normaliseItems(String result) {
        boolean isBracketed = !hasBrackets && result.startsWith("[") && result.endsWith("]");
        return (hasCommas ? SPACE : COMMA)
                .splitAsStream(isBracketed ? result.substring(1, result.length() - 1) : result)
                .filter(item -> !item.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
