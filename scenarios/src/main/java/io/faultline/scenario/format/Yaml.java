package io.faultline.scenario.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// A file as a tree of values that know where they stand. Anchors and aliases are resolved, and no
/// mapping has a key twice.
public sealed interface Yaml {

    Place place();

    /// The same with all its parts, as if it stood somewhere else.
    Yaml at(Place other);

    /// What it is, as one says it in an error message.
    String noun();

    /// The value at a path of keys.
    default Optional<Yaml> find(String... path) {
        var found = Optional.of(this);
        for (var key : path) {
            found =
                    found.flatMap(
                            it -> it instanceof Mapping all ? all.get(key) : Optional.empty());
        }
        return found;
    }

    /// The mapping at a path of keys; empty if anything else is there.
    default Optional<Mapping> mappingAt(String... path) {
        return find(path).filter(Mapping.class::isInstance).map(Mapping.class::cast);
    }

    /// The text of the scalar at a path of keys; empty if anything else is there.
    default Optional<String> textAt(String... path) {
        return find(path).map(it -> it instanceof Scalar scalar ? scalar.text() : null);
    }

    /// The items of a list. Any other value stands for a list of one.
    default List<Yaml> asList() {
        return this instanceof Sequence list ? list.items() : List.of(this);
    }

    /// Changes each item of a list; anything else stays as it is.
    default Yaml mapItems(UnaryOperator<Yaml> change) {
        return this instanceof Sequence(var place, var items)
                ? new Sequence(place, items.stream().map(change).toList())
                : this;
    }

    /// Changes each scalar of the tree, but not its keys.
    default Yaml mapScalars(UnaryOperator<Scalar> change) {
        return switch (this) {
            case Scalar scalar -> change.apply(scalar);
            case Sequence list -> list.mapItems(item -> item.mapScalars(change));
            case Mapping mapping -> mapping.mapValues(entry -> entry.value().mapScalars(change));
        };
    }

    /// Visits this value and then all its parts, each with its path, such as `faults[0].at`.
    default void walk(String path, BiConsumer<String, Yaml> visitor) {
        visitor.accept(path, this);
        if (this instanceof Mapping(_, var entries)) {
            var prefix = path.isEmpty() ? "" : path + ".";
            entries.forEach(entry -> entry.value().walk(prefix + entry.name(), visitor));
        } else if (this instanceof Sequence(_, var items)) {
            for (int i = 0; i < items.size(); i++) {
                items.get(i).walk(path + "[" + i + "]", visitor);
            }
        }
    }

    /// A value without parts.
    ///
    /// @param text as written, without quotes
    /// @param type what YAML 1.2 takes it for: quoted scalars are texts
    record Scalar(Place place, String text, Type type) implements Yaml {
        /// A text.
        public Scalar(Place place, String text) {
            this(place, text, Type.TEXT);
        }

        public Scalar withText(String other) {
            return new Scalar(place, other, type);
        }

        @Override
        public Scalar at(Place other) {
            return new Scalar(other, text, type);
        }

        @Override
        public String noun() {
            return switch (type) {
                case TEXT -> "text";
                case INTEGER, DECIMAL -> "a number";
                case BOOLEAN -> "true or false";
                case NULL -> "nothing";
                case REFUSED -> "refused";
            };
        }
    }

    /// The types of scalars in the core schema of YAML 1.2, and one for what has been complained of
    /// already.
    enum Type {
        TEXT,
        INTEGER,
        DECIMAL,
        BOOLEAN,
        NULL,
        REFUSED
    }

    /// A list.
    record Sequence(Place place, List<Yaml> items) implements Yaml {
        @Override
        public Sequence at(Place other) {
            return new Sequence(other, items.stream().map(item -> item.at(other)).toList());
        }

        @Override
        public String noun() {
            return "a list";
        }
    }

    /// A mapping, in the order of the file.
    record Mapping(Place place, List<Entry> entries) implements Yaml {
        public static Mapping empty(Place place) {
            return new Mapping(place, List.of());
        }

        /// A mapping with one entry, which stands where its value does.
        public static Mapping of(String key, Yaml value) {
            return empty(value.place()).completed(key, value);
        }

        @Override
        public Mapping at(Place other) {
            return new Mapping(
                    other,
                    entries.stream()
                            .map(e -> new Entry(e.key().at(other), e.value().at(other)))
                            .toList());
        }

        @Override
        public String noun() {
            return "a mapping";
        }

        public Optional<Yaml> get(String key) {
            return entry(key).map(Entry::value);
        }

        /// The same with another value for a key that it has; without that key if there is none.
        public Mapping with(String key, Yaml value) {
            return value == null
                    ? filter(entry -> !entry.name().equals(key))
                    : update(key, _ -> value);
        }

        /// The same with a value for a key, whether it has the key or not.
        public Mapping put(String key, Yaml value) {
            return completed(key, value).with(key, value);
        }

        /// Changes the value of a key, if it has the key.
        public Mapping update(String key, UnaryOperator<Yaml> change) {
            return mapValues(entry ->
                    entry.name().equals(key) ? change.apply(entry.value()) : entry.value());
        }

        /// Changes the value of a key, if that is a mapping.
        public Mapping updateMapping(String key, UnaryOperator<Mapping> change) {
            return update(
                    key, value -> value instanceof Mapping below ? change.apply(below) : value);
        }

        /// As [#updateMapping], but a key that it lacks is first given an empty mapping.
        public Mapping updateSection(String key, UnaryOperator<Mapping> change) {
            return completed(key, empty(place)).updateMapping(key, change);
        }

        public Mapping mapValues(Function<Entry, Yaml> change) {
            return new Mapping(
                    place,
                    entries.stream().map(it -> new Entry(it.key(), change.apply(it))).toList());
        }

        /// Changes each value that is a mapping.
        public Mapping mapMappings(UnaryOperator<Mapping> change) {
            return mapValues(
                    it -> it.value() instanceof Mapping below ? change.apply(below) : it.value());
        }

        public Mapping filter(Predicate<Entry> isKept) {
            return new Mapping(place, entries.stream().filter(isKept).toList());
        }

        /// The same with a text for a key that it lacks.
        public Mapping completed(String key, String text) {
            return completed(key, new Scalar(place, text));
        }

        /// The same with a value for a key that it lacks; as it is if it has the key.
        public Mapping completed(String key, Yaml value) {
            if (entry(key).isPresent()) {
                return this;
            }
            var all = new ArrayList<>(entries);
            all.add(new Entry(new Scalar(value.place(), key, Type.TEXT), value));
            return new Mapping(place, List.copyOf(all));
        }

        public Optional<Entry> entry(String key) {
            return entries.stream().filter(entry -> entry.name().equals(key)).findFirst();
        }
    }

    /// A key and its value.
    record Entry(Scalar key, Yaml value) {
        public String name() {
            return key.text();
        }
    }
}
