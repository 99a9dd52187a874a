package io.faultline.report.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Abbreviates a list of names by collapsing consecutively numbered ones into ranges, as in `n0–n3
/// n7 db`.
public final class NameRanges {

    private static final Pattern NUMBERED_NAME = Pattern.compile("(.*?)(0|[1-9]\\d{0,8})");

    private NameRanges() {}

    /// Collapses each sequence of three or more consecutive names.
    ///
    /// @param most the maximum number of names and ranges; `…` replaces the rest
    public static String abbreviate(List<String> names, int most) {
        var ranges = new ArrayList<String>();
        int first = 0;
        while (first < names.size()) {
            int last = first;
            while (last + 1 < names.size()
                    && areConsecutive(names.get(last), names.get(last + 1))) {
                last++;
            }
            if (last - first >= 2) {
                ranges.add(names.get(first) + "–" + names.get(last));
            } else {
                ranges.addAll(names.subList(first, last + 1));
            }
            first = last + 1;
        }
        return ranges.size() <= most
                ? String.join(" ", ranges)
                : String.join(" ", ranges.subList(0, most)) + " …";
    }

    private static boolean areConsecutive(String name, String next) {
        Matcher one = NUMBERED_NAME.matcher(name);
        Matcher other = NUMBERED_NAME.matcher(next);
        return one.matches()
                && other.matches()
                && one.group(1).equals(other.group(1))
                && Integer.parseInt(one.group(2)) + 1 == Integer.parseInt(other.group(2));
    }
}
