package io.faultline.scenario.preset;

import io.faultline.scenario.format.Durations;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// An arithmetic expression in a preset that derives a model setting from the real system's
/// parameters, such as `= 2 * recheck + 30s`.
///
/// A range has two expressions: `= timeout .. 2 * timeout`. A limit follows the expression: `=
/// timeout / 2 at most 2s`. A limit may depend on a boolean parameter: `= look at most 30s if
/// stale`. The operator `//` is floor division. Tokens are separated by spaces and evaluated from
/// left to right, multiplication and division first.
public record Formula(String text) {

    private static final String PREFIX = "= ";

    /// The formula of an expression without the prefix.
    static Formula of(String expression) {
        return new Formula(PREFIX + expression);
    }

    /// Whether the text of a setting is a formula.
    static boolean isFormula(String text) {
        return text.startsWith(PREFIX);
    }

    /// Whether the formula refers to a parameter.
    public boolean refersTo(String parameter) {
        return List.of(text.split(" ")).contains(parameter);
    }

    /// Evaluates the formula and formats the result in scenario syntax.
    public String evaluateToText(Map<String, ParameterValue> parameters) {
        return Arrays.stream(text.substring(PREFIX.length()).split(" \\.\\. "))
                .map(part -> evaluate(part, parameters).toScenarioText())
                .collect(Collectors.joining(".."));
    }

    /// Evaluates the formula; for a range, its lower bound.
    public ParameterValue evaluateLowerBound(Map<String, ParameterValue> parameters) {
        return evaluate(text.substring(PREFIX.length()).split(" \\.\\. ")[0], parameters);
    }

    private static ParameterValue evaluate(String part, Map<String, ParameterValue> parameters) {
        var limited = part.split(" at ");
        var value = evaluateSum(limited[0], parameters);
        for (var clause : List.of(limited).subList(1, limited.length)) {
            var limit = clause.split(" if ")[0];
            if (!limit.equals(clause)
                    && parameters.get(clause.substring(limit.length() + 4)).value() == 0) {
                continue;
            }
            double bound = evaluateSum(limit.substring(limit.indexOf(' ') + 1), parameters).value();
            value =
                    new ParameterValue(
                            limit.startsWith("most")
                                    ? Math.min(value.value(), bound)
                                    : Math.max(value.value(), bound),
                            value.isTime());
        }
        return value;
    }

    private static ParameterValue evaluateSum(String part, Map<String, ParameterValue> parameters) {
        var words = List.of(part.split(" "));
        double sum = 0;
        double product = 0;
        boolean isTime = false;
        for (int i = 0; i < words.size(); i += 2) {
            var sign = i == 0 ? "+" : words.get(i - 1);
            var amount = evaluateOperand(words.get(i), parameters);
            isTime |= amount.isTime();
            switch (sign) {
                case "*" -> product *= amount.value();
                case "/" -> product /= amount.value();
                case "//" -> product = Math.floor(product / amount.value());
                default -> {
                    sum += product;
                    product = sign.equals("-") ? -amount.value() : amount.value();
                }
            }
        }
        return new ParameterValue(sum + product, isTime);
    }

    private static ParameterValue evaluateOperand(
            String word, Map<String, ParameterValue> parameters) {
        var parameter = parameters.get(word);
        if (parameter != null) {
            return parameter;
        }
        return word.matches("[0-9.]+")
                ? new ParameterValue(Double.parseDouble(word), false)
                : ParameterValue.of(Durations.parse(word));
    }
}
