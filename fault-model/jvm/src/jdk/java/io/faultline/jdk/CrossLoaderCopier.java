package io.faultline.jdk;

import jdk.internal.misc.Unsafe;

import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Array;
import java.lang.reflect.JdkReflection;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Deep-copies an object graph from one simulated program to another, whose class loader defines
/// its own classes with the same names. Objects of shared classes are passed by reference, except
/// that arrays, optionals and collections are rebuilt around copied elements.
final class CrossLoaderCopier {

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private final ClassLoader targetLoader;
    private final Map<Object, Object> copiesByOriginal = new IdentityHashMap<>();

    CrossLoaderCopier(ClassLoader targetLoader) {
        this.targetLoader = targetLoader;
    }

    Object copyOf(Object what) {
        if (what == null) {
            return null;
        }
        var known = copiesByOriginal.get(what);
        if (known != null) {
            return known;
        }
        var copy = createCopy(what);
        copiesByOriginal.put(what, copy);
        return copy;
    }

    private Object createCopy(Object what) {
        var type = what.getClass();
        if (what instanceof Class<?> named) {
            return targetClass(named);
        }
        if (type.isArray()) {
            return type.componentType().isPrimitive() ? what : copyArray((Object[]) what);
        }
        if (type.getClassLoader() == null) {
            return copyJdkContainer(what);
        }
        if (type.isHidden()) {
            return copyLambda(what);
        }
        var other = targetClass(type);
        if (other == type) {
            return what;
        }
        if (what instanceof Enum<?> constant) {
            return copyEnumConstant(constant, other);
        }
        return copyByFields(what, type, other);
    }

    /// Returns the class with the same name in the target loader.
    private Class<?> targetClass(Class<?> type) {
        if (type.getClassLoader() == null || type.isHidden()) {
            return type;
        }
        try {
            return Class.forName(type.getName(), false, targetLoader);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(
                    type.getName() + " is not known to the other side", e);
        }
    }

    private static Object copyEnumConstant(Enum<?> constant, Class<?> other) {
        var type = constant.getDeclaringClass();
        for (var same : (other.isEnum() ? other : other.getSuperclass()).getEnumConstants()) {
            if (((Enum<?>) same).name().equals(constant.name())) {
                return same;
            }
        }
        throw new IllegalArgumentException(type + " has no " + constant + " on the other side");
    }

    private Object copyArray(Object[] all) {
        var copy =
                (Object[])
                        Array.newInstance(targetClass(all.getClass().componentType()), all.length);
        copiesByOriginal.put(all, copy);
        for (int i = 0; i < all.length; i++) {
            copy[i] = copyOf(all[i]);
        }
        return copy;
    }

    /// Copies a JDK container if it holds an object that must be copied.
    private Object copyJdkContainer(Object what) {
        return switch (what) {
            case Optional<?> some when some.isPresent() -> Optional.of(copyOf(some.get()));
            case Map<?, ?> map -> copyMap(map);
            case Collection<?> all when all instanceof List || all instanceof Set ->
                    copyCollection(all);
            default -> what;
        };
    }

    private Object copyMap(Map<?, ?> map) {
        Map<Object, Object> copy =
                map instanceof SortedMap ? new TreeMap<>() : new LinkedHashMap<>();
        boolean isSame = true;
        for (var entry : map.entrySet()) {
            var key = copyOf(entry.getKey());
            var value = copyOf(entry.getValue());
            isSame &= key == entry.getKey() && value == entry.getValue();
            copy.put(key, value);
        }
        return isSame ? map : copy;
    }

    private Object copyCollection(Collection<?> all) {
        Collection<Object> copy =
                all instanceof List
                        ? new ArrayList<>()
                        : all instanceof SortedSet ? new TreeSet<>() : new LinkedHashSet<>();
        boolean isSame = true;
        for (var element : all) {
            var other = copyOf(element);
            isSame &= other == element;
            copy.add(other);
        }
        return isSame ? all : copy;
    }

    private Object copyByFields(Object what, Class<?> type, Class<?> other) {
        try {
            var copy = UNSAFE.allocateInstance(other);
            copiesByOriginal.put(what, copy);
            var to = other;
            for (var from = type; from != Object.class; from = from.getSuperclass()) {
                for (var field : from.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())) {
                        copyField(
                                field.getType(),
                                what,
                                UNSAFE.objectFieldOffset(field),
                                copy,
                                UNSAFE.objectFieldOffset(to.getDeclaredField(field.getName())));
                    }
                }
                to = to.getSuperclass();
            }
            return copy;
        } catch (InstantiationException | NoSuchFieldException e) {
            throw new IllegalArgumentException("cannot copy a " + type.getName(), e);
        }
    }

    private void copyField(Class<?> type, Object what, long at, Object copy, long to) {
        if (!type.isPrimitive()) {
            UNSAFE.putReference(copy, to, copyOf(UNSAFE.getReference(what, at)));
        } else if (type == long.class || type == double.class) {
            UNSAFE.putLong(copy, to, UNSAFE.getLong(what, at));
        } else if (type == int.class || type == float.class) {
            UNSAFE.putInt(copy, to, UNSAFE.getInt(what, at));
        } else if (type == short.class || type == char.class) {
            UNSAFE.putShort(copy, to, UNSAFE.getShort(what, at));
        } else {
            UNSAFE.putByte(copy, to, UNSAFE.getByte(what, at));
        }
    }

    /// Copies a lambda, which must be serializable.
    private Object copyLambda(Object what) {
        if (!(what instanceof java.io.Serializable)) {
            throw new IllegalArgumentException(
                    "a lambda cannot be handed over: " + what.getClass().getName());
        }
        var said = (SerializedLambda) JdkReflection.callOn(what, "writeReplace");
        var given = new Object[said.getCapturedArgCount()];
        for (int i = 0; i < given.length; i++) {
            given[i] = copyOf(said.getCapturedArg(i));
        }
        try {
            var type =
                    Class.forName(said.getCapturingClass().replace('/', '.'), false, targetLoader);
            var same =
                    new SerializedLambda(
                            type,
                            said.getFunctionalInterfaceClass(),
                            said.getFunctionalInterfaceMethodName(),
                            said.getFunctionalInterfaceMethodSignature(),
                            said.getImplMethodKind(),
                            said.getImplClass(),
                            said.getImplMethodName(),
                            said.getImplMethodSignature(),
                            said.getInstantiatedMethodType(),
                            given);
            return JdkReflection.call(type, "$deserializeLambda$", same);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
