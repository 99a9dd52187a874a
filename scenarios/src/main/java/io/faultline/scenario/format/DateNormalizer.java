package io.faultline.scenario.format;

import java.time.Month;
import java.util.Collection;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Normalizes the dates in an imported log, such as `6/21/2005 10:54 AM`, `21.06.2005` and `21 Jun
/// 2005`, to year-first form. Whether the day or the month comes first is inferred from all dates
/// of the log.
///
/// @param dayMonthOrder the order that applies to ambiguous dates
record DateNormalizer(Order dayMonthOrder) {

    enum Order {
        DAY,
        MONTH,
        /// All dates are ambiguous, or they contradict each other.
        UNKNOWN
    }

    private static final String TIME_OF_DAY_REGEX =
            "(?:,?\\s+(?<hour>\\d{1,2})(?<minute>:\\d{2}.*?)(?:\\s*(?<half>[AaPp])\\.?[Mm]\\.?)?)?";

    private static final Pattern NUMERIC_DATE =
            Pattern.compile(
                    "(?<first>\\d{1,2})(?<mark>[-/.])(?<second>\\d{1,2})\\k<mark>(?<year>\\d{4})"
                            + TIME_OF_DAY_REGEX);

    private static final Pattern DAY_THEN_MONTH_NAME =
            Pattern.compile(
                    "(?<day>\\d{1,2})[ -](?<month>[A-Za-z]{3,9})\\.?[ -](?<year>\\d{4})"
                            + TIME_OF_DAY_REGEX);

    private static final Pattern MONTH_NAME_THEN_DAY =
            Pattern.compile(
                    "(?<month>[A-Za-z]{3,9})\\.? (?<day>\\d{1,2}),? (?<year>\\d{4})"
                            + TIME_OF_DAY_REGEX);

    private static final int MONTHS_PER_YEAR = 12;
    private static final int NOON_HOUR = 12;

    /// Infers the order from the dates that have a number above 12.
    static DateNormalizer inferFrom(Collection<String> texts) {
        boolean isDay = texts.stream().anyMatch(text -> isTooLargeForMonth(text, "first"));
        boolean isMonth = texts.stream().anyMatch(text -> isTooLargeForMonth(text, "second"));
        return new DateNormalizer(
                isDay == isMonth ? Order.UNKNOWN : isDay ? Order.DAY : Order.MONTH);
    }

    /// Whether a part of a date cannot be a month.
    private static boolean isTooLargeForMonth(String text, String part) {
        var date = NUMERIC_DATE.matcher(text);
        return date.matches() && Integer.parseInt(date.group(part)) > MONTHS_PER_YEAR;
    }

    /// Converts a date to year-first form, as in `2005-06-21 10:54`. Other text is unchanged.
    ///
    /// @throws IllegalArgumentException if the date is ambiguous
    String toYearFirst(String text) {
        var numbers = NUMERIC_DATE.matcher(text);
        if (numbers.matches()) {
            // Dates with dots have the day first.
            boolean isDay = dayMonthOrder == Order.DAY || numbers.group("mark").equals(".");
            if (!isDay && dayMonthOrder == Order.UNKNOWN) {
                throw new IllegalArgumentException(
                        "'%s' is ambiguous: the day or the month may come first; save the column as dates such as 2005-06-21 10:54"
                                .formatted(text));
            }
            return toYearFirst(
                    numbers,
                    numbers.group(isDay ? "second" : "first"),
                    numbers.group(isDay ? "first" : "second"));
        }
        return Stream.of(DAY_THEN_MONTH_NAME, MONTH_NAME_THEN_DAY)
                .map(form -> form.matcher(text))
                .filter(date -> date.matches() && parseMonthName(date.group("month")) > 0)
                .findFirst()
                .map(date ->
                        toYearFirst(
                                date, "" + parseMonthName(date.group("month")), date.group("day")))
                .orElse(text);
    }

    private static String toYearFirst(MatchResult date, String month, String day) {
        var written = date.group("year") + "-" + month + "-" + day;
        if (date.group("hour") == null) {
            return written;
        }
        int hour = Integer.parseInt(date.group("hour"));
        var half = date.group("half");
        if (half != null) {
            hour = hour % NOON_HOUR + (half.equalsIgnoreCase("p") ? NOON_HOUR : 0);
        }
        return written + " " + hour + date.group("minute");
    }

    /// The number of a month by its full or abbreviated English name; 0 if there is none.
    private static int parseMonthName(String name) {
        return Stream.of(Month.values())
                .filter(month -> month.name().startsWith(name.toUpperCase(Locale.ROOT)))
                .mapToInt(Month::getValue)
                .findFirst()
                .orElse(0);
    }
}
