package io.faultline.scenario.format;

import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// Collects what is wrong, so that all of it can be said in one go. Of each file the first twenty
/// problems are kept, and the others are counted.
public final class Problems {

    /// How many problems of a file are said.
    public static final int MOST = 20;

    private final Map<String, Set<Problem>> found = new LinkedHashMap<>();
    private final Map<String, Integer> more = new LinkedHashMap<>();

    public void add(Place place, String message) {
        add(place, () -> message);
    }

    /// Adds a problem of which the message takes time to make.
    public void add(Place place, Supplier<String> message) {
        var ofFile = found.computeIfAbsent(place.file(), _ -> new LinkedHashSet<>());
        if (ofFile.size() < MOST) {
            ofFile.add(place.problem(message.get()));
        } else {
            more.merge(place.file(), 1, Integer::sum);
        }
    }

    public boolean isEmpty() {
        return found.isEmpty();
    }

    /// How many there are, those included that are not kept.
    public int count() {
        return found.values().stream().mapToInt(Set::size).sum()
                + more.values().stream().mapToInt(Integer::intValue).sum();
    }

    /// By position, and after those of a file how many more it has.
    public List<Problem> sorted() {
        var sorted = new ArrayList<Problem>();
        found.keySet().stream()
                .sorted()
                .forEach(file -> {
                    found.get(file).stream().sorted().forEach(sorted::add);
                    if (more.containsKey(file)) {
                        var rest =
                                "and %s more; fix the errors above first"
                                        .formatted(Quantity.count(more.get(file)));
                        sorted.add(new Problem(file, 0, 0, rest, ""));
                    }
                });
        return sorted;
    }
}
