package io.faultline.scenario.preset;

import io.faultline.scenario.format.Durations;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// How a setting follows from parameters of the real system: `= 2 * recheck + 30s`. A range has two
/// parts, `= timeout .. 2 * timeout`, and limits stand behind: `= timeout / 2 at most 2s`. One that
/// counts only with a switch of the system names it: `= look at most 30s if stale`. The sign `//`
/// leaves the rest of a division out.
///
/// All parts stand between spaces, and are reckoned from left to right after products.
public record Formula(String text) {

    private static final String SIGN = "= ";

    /// Whether a setting is written as one.
    static boolean is(String text) {
        return text.startsWith(SIGN);
    }

    /// Whether it goes by a parameter.
    public boolean goesBy(String parameter) {
        return List.of(text.split(" ")).contains(parameter);
    }

    /// Whether it is a parameter with limits that always apply and that go by one of some others.
    boolean limits(String parameter, Collection<String> others) {
        return text.startsWith(SIGN + parameter + " at ")
                && !text.contains(" if ")
                && others.stream().anyMatch(this::goesBy);
    }

    /// The setting with values for the parameters.
    public String fill(Map<String, Amount> parameters) {
        return Arrays.stream(text.substring(SIGN.length()).split(" \\.\\. "))
                .map(part -> value(part, parameters).text())
                .collect(Collectors.joining(".."));
    }

    /// Its value; of a range, where that begins.
    public Amount begin(Map<String, Amount> parameters) {
        return value(text.substring(SIGN.length()).split(" \\.\\. ")[0], parameters);
    }

    /// What is said of a parameter that is beyond what the system takes, so that it goes by a
    /// limit.
    ///
    /// @param formulas all of the preset; one that takes the parameter as it is knows no limit
    /// @return as in `is clamped to 40s: at least 2 * tickTime and at most 20 * tickTime`
    static Optional<String> cut(
            String parameter, Collection<Formula> formulas, Map<String, Amount> parameters) {
        var own = SIGN + parameter;
        var limits = own + " at ";
        return formulas.stream().anyMatch(it -> it.text.equals(own))
                ? Optional.empty()
                : formulas.stream()
                        .filter(it -> it.text.startsWith(limits))
                        .filter(it -> !it.begin(parameters).equals(parameters.get(parameter)))
                        .findFirst()
                        .map(it ->
                                "is clamped to %s: at %s"
                                        .formatted(
                                                it.begin(parameters).text(),
                                                it.text
                                                        .substring(limits.length())
                                                        .replace(" at ", " and at ")));
    }

    private static Amount value(String part, Map<String, Amount> parameters) {
        var limited = part.split(" at ");
        var value = sum(limited[0], parameters);
        for (var clause : List.of(limited).subList(1, limited.length)) {
            var limit = clause.split(" if ")[0];
            if (!limit.equals(clause)
                    && parameters.get(clause.substring(limit.length() + 4)).value() == 0) {
                continue;
            }
            double bound = sum(limit.substring(limit.indexOf(' ') + 1), parameters).value();
            value =
                    new Amount(
                            limit.startsWith("most")
                                    ? Math.min(value.value(), bound)
                                    : Math.max(value.value(), bound),
                            value.isTime());
        }
        return value;
    }

    private static Amount sum(String part, Map<String, Amount> parameters) {
        var words = List.of(part.split(" "));
        double sum = 0;
        double product = 0;
        boolean isTime = false;
        for (int i = 0; i < words.size(); i += 2) {
            var sign = i == 0 ? "+" : words.get(i - 1);
            var amount = amount(words.get(i), parameters);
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
        return new Amount(sum + product, isTime);
    }

    private static Amount amount(String word, Map<String, Amount> parameters) {
        var parameter = parameters.get(word);
        if (parameter != null) {
            return parameter;
        }
        return word.matches("[0-9.]+")
                ? new Amount(Double.parseDouble(word), false)
                : Amount.of(Durations.parse(word));
    }
}
