package io.faultline.model.entity;

import io.faultline.kernel.entity.RoutedMethod;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Counts the calls of the methods with one name, and the statuses that they carry. A *status* is
/// what a value may say about success: a boolean, an enum constant, the class of a record, or
/// whether it is absent, negative, `200` or `"ok"`.
final class MethodTraffic {
    private static final String RESULT = "result";
    private static final String ABSENT = "absent";
    private static final String NEGATIVE = "negative";
    private static final String TEXT = "some text";
    private static final String NUMBER = "some number";
    private static final Integer HTTP_OK = 200;

    /// A poll returns these until what it waits for has happened.
    private static final Set<String> NEUTRAL_RESULTS = Set.of(ABSENT, NEGATIVE, "false");

    private final String name;
    private final CallCounts calls = new CallCounts();

    /// By the parameter or the part of the result, and then by the status.
    private final Map<String, Map<String, CallCounts>> statuses = new LinkedHashMap<>();

    MethodTraffic(String name) {
        this.name = name;
    }

    CallCounts calls() {
        return calls;
    }

    /// A one-way call may be a reply, so its booleans and enum constants are statuses too.
    void noteCall(RoutedMethod method, Object[] arguments, int second) {
        calls.add(second);
        var names = method.parameterNames();
        for (int i = 0; i < names.size() && !method.isBlocking(); i++) {
            if (arguments[i] instanceof Boolean || arguments[i] instanceof Enum<?>) {
                note(names.get(i), arguments[i], second);
            }
        }
    }

    void noteResult(Object result, int second) {
        note(RESULT, result, second);
        if (result instanceof Record) {
            for (var component : ValueType.of(result).components()) {
                note(component.getName(), UserFields.read(component, result), second);
            }
        }
    }

    private void note(String place, Object value, int second) {
        statuses.computeIfAbsent(place, _ -> new LinkedHashMap<>())
                .computeIfAbsent(statusOf(value), _ -> new CallCounts())
                .add(second);
    }

    private static String statusOf(Object value) {
        return switch (value) {
            case null -> ABSENT;
            case Boolean truth -> truth.toString();
            case Enum<?> constant -> constant.name();
            case String text -> "ok".equalsIgnoreCase(text) ? text : TEXT;
            case Number number when HTTP_OK.equals(number) -> "200";
            case Number number -> number.doubleValue() < 0 ? NEGATIVE : NUMBER;
            case Optional<?> optional -> statusOf(optional.orElse(null));
            case Record record -> record.getClass().getSimpleName();
            default -> "present";
        };
    }

    /// Those that have had more than one value.
    List<EntityActivity.Status> changingStatuses() {
        return statuses.entrySet().stream()
                .filter(it -> it.getValue().size() > 1)
                .map(it ->
                        new EntityActivity.Status(
                                name,
                                it.getKey(),
                                new LinkedHashMap<>(it.getValue()),
                                RESULT.equals(it.getKey())
                                        ? NEUTRAL_RESULTS
                                        : Set.of(ABSENT, NEGATIVE)))
                .toList();
    }
}
