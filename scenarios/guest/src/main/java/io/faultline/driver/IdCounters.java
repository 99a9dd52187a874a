package io.faultline.driver;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Recognises the counters of Redis that hand out ids: each of their values appears in the name of
/// a new key or field. An id that is never used is no effect, so only the used ones are counted. A
/// counter that merely keeps step with the ids shows its errors, because its value then names
/// nothing.
final class IdCounters {
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");

    /// A single match may be chance, as that of the first visit and `user:1`.
    private static final int MIN_MATCHES = 2;

    /// The name of a key, or of a field of a hash.
    ///
    /// @param scope the database, and for a field also its key
    record Name(String table, List<String> scope, String text) {}

    private static final class Counter {
        /// Its value, without ids that may still be used.
        BigInteger settled = BigInteger.ZERO;

        BigInteger unused = BigInteger.ZERO;
        int matches;
        boolean isRefuted;

        /// Where its ids appear.
        String table = "";
    }

    /// Looked up, never iterated.
    private final Map<List<String>, Counter> counters = new HashMap<>();

    private final Set<Name> names = new HashSet<>();

    /// The numbers in the names that are new in the current read, by table.
    private final Map<String, TreeSet<BigInteger>> newNumbers = new TreeMap<>();

    private int reads;

    void beginRead(List<Name> all) {
        reads++;
        newNumbers.clear();
        for (var name : all) {
            if (!names.contains(name)) {
                DIGITS.matcher(name.text)
                        .results()
                        .forEach(it ->
                                newNumbers
                                        .computeIfAbsent(name.table, _ -> new TreeSet<>())
                                        .add(new BigInteger(it.group())));
            }
        }
        names.clear();
        names.addAll(all);
    }

    /// The value of a counter, less the ids that it has handed out in vain.
    BigInteger withoutUnusedIds(List<String> key, BigInteger value) {
        var counter = counters.computeIfAbsent(key, _ -> new Counter());
        if (reads > 1 && !counter.isRefuted && value.compareTo(counter.settled) > 0) {
            if (counter.matches < MIN_MATCHES) {
                learn(counter, value);
            } else if (!newNumbers.containsKey(counter.table)) {
                return counter.settled.subtract(counter.unused);
            } else if (newNumbers.get(counter.table).contains(value)) {
                counter.unused = counter.unused.add(gap(counter, counter.table, value));
            }
        }
        counter.settled = value;
        return value.subtract(counter.unused);
    }

    /// Whether its gaps are ignored. A total that happens to name new keys looks the same.
    boolean handsOutIds(List<String> key) {
        var counter = counters.get(key);
        return counter != null && !counter.isRefuted && counter.matches >= MIN_MATCHES;
    }

    private void learn(Counter counter, BigInteger value) {
        Optional<String> table =
                newNumbers.keySet().stream()
                        .filter(it -> counter.matches == 0 || it.equals(counter.table))
                        .filter(it -> gap(counter, it, value).signum() == 0)
                        .findFirst();
        counter.isRefuted = table.isEmpty();
        counter.table = table.orElse("");
        counter.matches++;
    }

    /// How many of the ids up to a value name nothing.
    private BigInteger gap(Counter counter, String table, BigInteger value) {
        int used = newNumbers.get(table).subSet(counter.settled, false, value, true).size();
        return value.subtract(counter.settled).subtract(BigInteger.valueOf(used));
    }
}
