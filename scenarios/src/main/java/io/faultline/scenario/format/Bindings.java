package io.faultline.scenario.format;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Everything that a [Binder] has understood, by path: also what became of no record in the end,
/// because something beside it was wrong.
public final class Bindings {
    private final Map<String, Binding<?>> byPath = new LinkedHashMap<>();

    /// The same by the classes of the values: a matrix of hundreds of regions has a hundred
    /// thousand of them, and is not looked through for each type that is asked for.
    private final Map<Class<?>, List<Numbered>> byClass = new LinkedHashMap<>();

    /// The answers of [#all] so far: many checks ask for the same type.
    private final Map<Class<?>, List<?>> byType = new HashMap<>();

    private record Numbered(int number, Binding<?> binding) {}

    /// A value and where it stands.
    ///
    /// @param path keys and indices from the top, such as `faults[0].crash.nodes[1]`
    public record Binding<T>(String path, T value, Place place) {}

    void put(String path, Object value, Place place) {
        byPath.put(path, new Binding<>(path, value, place));
        byClass.clear();
        byType.clear();
    }

    /// The value at a path, if there is one of that type.
    public <T> Optional<Binding<T>> at(String path, Class<T> type) {
        return Optional.ofNullable(byPath.get(path)).flatMap(found -> as(found, type));
    }

    /// All values of a type, in the order of the file.
    @SuppressWarnings("unchecked") // Each is of the class under which it is found.
    public <T> List<Binding<T>> all(Class<T> type) {
        return (List<Binding<T>>) byType.computeIfAbsent(type, this::find);
    }

    private List<?> find(Class<?> type) {
        if (byClass.isEmpty()) {
            int number = 0;
            for (var binding : byPath.values()) {
                if (binding.value != null) {
                    byClass.computeIfAbsent(binding.value.getClass(), _ -> new ArrayList<>())
                            .add(new Numbered(number++, binding));
                }
            }
        }
        return byClass.entrySet().stream()
                .filter(some -> type.isAssignableFrom(some.getKey()))
                .flatMap(some -> some.getValue().stream())
                .sorted(Comparator.comparingInt(Numbered::number))
                .map(Numbered::binding)
                .toList();
    }

    private static <T> Optional<Binding<T>> as(Binding<?> found, Class<T> type) {
        return type.isInstance(found.value)
                ? Optional.of(new Binding<>(found.path, type.cast(found.value), found.place))
                : Optional.empty();
    }
}
