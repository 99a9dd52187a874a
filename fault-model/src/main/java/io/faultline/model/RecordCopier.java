package io.faultline.model;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;

/// Copies a record with some components replaced, like a `with` expression. It uses reflection, and
/// calls the canonical constructor, so the copy is validated.
public final class RecordCopier {

    /// Caches the reflective objects, since their first use is much slower than a call.
    private static final ClassValue<Shape> SHAPES =
            new ClassValue<>() {
                @Override
                protected Shape computeValue(Class<?> type) {
                    return Shape.of(type);
                }
            };

    /// The accessors and canonical constructor of a record class.
    ///
    /// @param componentNames the component names, in order
    private record Shape(
            List<String> componentNames, Method[] accessors, Constructor<?> constructor) {

        static Shape of(Class<?> type) {
            var components = type.getRecordComponents();
            var types =
                    Arrays.stream(components)
                            .map(RecordComponent::getType)
                            .toArray(Class<?>[]::new);
            try {
                var accessors =
                        Arrays.stream(components)
                                .map(RecordComponent::getAccessor)
                                .toArray(Method[]::new);
                Method.setAccessible(accessors, true);
                var constructor = type.getDeclaredConstructor(types);
                constructor.trySetAccessible();
                return new Shape(
                        Arrays.stream(components).map(RecordComponent::getName).toList(),
                        accessors,
                        constructor);
            } catch (NoSuchMethodException e) {
                throw new AssertionError("every record has a canonical constructor", e);
            }
        }
    }

    private RecordCopier() {}

    /// Returns a copy of a record with the given components replaced.
    ///
    /// @param changes component names, each followed by its new value
    public static <R extends Record> R in(R record, Object... changes) {
        @SuppressWarnings("unchecked")
        var type = (Class<R>) record.getClass();
        var shape = SHAPES.get(type);
        var arguments = components(record);
        for (int i = 0; i < changes.length; i += 2) {
            int at = shape.componentNames.indexOf(changes[i]);
            if (at < 0) {
                throw new IllegalArgumentException(type + " has no " + changes[i]);
            }
            arguments[at] = changes[i + 1];
        }
        return construct(type, arguments);
    }

    /// The values of all components of a record, in order.
    public static Object[] components(Record record) {
        var accessors = SHAPES.get(record.getClass()).accessors;
        var values = new Object[accessors.length];
        try {
            for (int i = 0; i < values.length; i++) {
                values[i] = accessors[i].invoke(record);
            }
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
        return values;
    }

    /// Creates a record through its canonical constructor.
    ///
    /// @param arguments all components
    public static <R> R construct(Class<R> type, Object... arguments) {
        try {
            return type.cast(SHAPES.get(type).constructor.newInstance(arguments));
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException refused) {
                throw refused;
            }
            throw new AssertionError(e);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
