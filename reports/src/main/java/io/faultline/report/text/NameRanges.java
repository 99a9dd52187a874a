package io.faultline.report.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/// Abbreviates a list of names by collapsing consecutively numbered ones into ranges, as in `n0–n3
/// n7 db`.
public final class NameRanges {

    private static final int MAX_DIGITS = 9;

    /// Puts `shard2` before `shard10`.
    public static final Comparator<String> NATURAL_ORDER =
            Comparator.comparing((String it) -> it.substring(0, numberStart(it)))
                    .thenComparingInt(String::length)
                    .thenComparing(Comparator.naturalOrder());

    private NameRanges() {}

    /// Collapses each sequence of three or more consecutive names.
    ///
    /// @param most the maximum number of names and ranges; `…` replaces the rest
    public static String abbreviate(List<String> names, int most) {
        return abbreviate(names.iterator(), most);
    }

    /// The same, without reading the names that are left out.
    public static String abbreviate(Iterator<String> names, int most) {
        var ranges = new ArrayList<String>();
        var next = names.hasNext() ? names.next() : null;
        while (next != null && ranges.size() <= most) {
            var first = next;
            var last = next;
            int count = 1;
            for (next = names.hasNext() ? names.next() : null;
                    next != null && areConsecutive(last, next);
                    next = names.hasNext() ? names.next() : null) {
                last = next;
                count++;
            }
            if (count > 2) {
                ranges.add(first + "–" + last);
            } else {
                ranges.addAll(count == 1 ? List.of(first) : List.of(first, last));
            }
        }
        return ranges.size() <= most
                ? String.join(" ", ranges)
                : String.join(" ", ranges.subList(0, most)) + " …";
    }

    private static boolean areConsecutive(String name, String next) {
        int at = numberStart(name);
        return at < name.length()
                && at == numberStart(next)
                && name.regionMatches(0, next, 0, at)
                && at < next.length()
                && Integer.parseInt(name, at, name.length(), 10) + 1
                        == Integer.parseInt(next, at, next.length(), 10);
    }

    /// Where the number at the end of a name begins. It has no leading zero.
    private static int numberStart(String name) {
        int at = name.length();
        while (at > 0
                && name.length() - at < MAX_DIGITS
                && name.charAt(at - 1) >= '0'
                && name.charAt(at - 1) <= '9') {
            at--;
        }
        while (at < name.length() - 1 && name.charAt(at) == '0') {
            at++;
        }
        return at;
    }
}
