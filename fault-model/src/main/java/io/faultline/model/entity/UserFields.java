package io.faultline.model.entity;

import io.faultline.model.cluster.Hosted;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;

/// Reflective access to the instance fields that users' classes declare.
final class UserFields {
    private static final ClassValue<List<Field>> FIELDS =
            new ClassValue<>() {
                @Override
                protected List<Field> computeValue(Class<?> type) {
                    if (type == NodeEntity.class || isOfJdk(type)) {
                        return List.of();
                    }
                    return Stream.concat(
                                    get(type.getSuperclass()).stream(),
                                    Stream.of(type.getDeclaredFields())
                                            .filter(it ->
                                                    !Modifier.isStatic(it.getModifiers())
                                                            && !it.isSynthetic()
                                                            && it.trySetAccessible()))
                            .toList();
                }
            };

    private UserFields() {}

    static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null
                || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }

    /// Whether a class is a part of the running simulation, as opposed to data.
    static boolean isOfSimulator(Class<?> type) {
        return Hosted.class.isAssignableFrom(type)
                || !type.isRecord()
                        && (type.getName().startsWith("io.faultline.model.")
                                || type.getName().startsWith("io.faultline.kernel."));
    }

    /// Inherited fields come first.
    static List<Field> of(Class<?> type) {
        return FIELDS.get(type);
    }

    static Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read " + field, e);
        }
    }

    /// Sets all references to null. It links no lambda, which would take memory.
    static void clear(NodeEntity entity) {
        for (Class<?> type = entity.getClass();
                type != NodeEntity.class;
                type = type.getSuperclass()) {
            for (var field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && !field.getType().isPrimitive()
                        && field.trySetAccessible()) {
                    write(field, entity, null);
                }
            }
        }
    }

    static void write(Field field, Object owner, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot write " + field, e);
        }
    }
}
