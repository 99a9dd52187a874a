package io.faultline.scenario.preset;

import io.faultline.model.Setting;
import io.faultline.scenario.format.Durations;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A setting of the real system from which settings of the model follow.
public record Parameter(
        @Setting("the default: a value, or the product of a number and a parameter") String is,
        @Setting("the unit of a bare number: ms, s or m; absent if the parameter is not a duration")
                Optional<String> unit,
        @Setting("aliases of the parameter") List<String> or) {

    /// Whether its default follows from another parameter, as in `2 * tickTime`.
    boolean isDerived() {
        return is.contains(" ");
    }

    /// Its value from a text: a duration, or a number as in the files of the system. Of a switch,
    /// `true` is 1.
    ///
    /// @throws IllegalArgumentException if it is neither; the message says why
    Amount read(String text) {
        if (unit.isEmpty() && text.matches("true|false")) {
            return new Amount(text.equals("true") ? 1 : 0, false);
        }
        boolean isNumber = text.matches("[0-9]+(\\.[0-9]+)?");
        if (unit.isEmpty()) {
            if (!isNumber) {
                throw new IllegalArgumentException("'" + text + "' is not a number");
            }
            return new Amount(Double.parseDouble(text), false);
        }
        return Amount.of(Durations.parse(isNumber ? text + unit.get() : text));
    }

    /// Whether a name means this parameter: letters and digits count, and the ends of paths.
    static boolean isMeant(String known, String name) {
        return plain(known).equals(plain(name))
                || name.length() > known.length()
                        && plain(name).endsWith(plain(known))
                        && name.charAt(name.length() - known.length() - 1) == '.';
    }

    /// A name of it that is one word, as paths in `--set` need it.
    public String word(String name) {
        return name.contains(".") && !or.isEmpty() ? or.getFirst() : name;
    }

    private static String plain(String name) {
        return name.replaceAll("[^A-Za-z0-9]", "").toLowerCase(Locale.ROOT);
    }
}
