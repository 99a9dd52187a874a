package io.faultline.substitute.rocksdb;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// One intercepted call of a rocksdbjni native method, with helpers to decode its arguments for the
/// RocksDB substitute. Their positions differ between overloads and versions, so arguments are
/// found by type.
///
/// @param declaringClass the class that declares the method
/// @param methodName its name, without the suffix `Jni` of newer versions
/// @param receiver null for a static method
record NativeCall(
        Class<?> declaringClass, String methodName, Object receiver, List<Object> arguments) {

    /// The object behind the first argument.
    <T> T selfObject(Class<T> type) {
        return handle(0, type);
    }

    /// The object behind an argument; null for a null pointer.
    <T> T handle(int index, Class<T> type) {
        var object = NativeHandles.get(longArgument(index));
        if (object != null && !type.isInstance(object)) {
            throw unsupported();
        }
        return type.cast(object);
    }

    /// The objects of a type behind all pointers and arrays of pointers. Only for methods whose
    /// `long` arguments are all pointers.
    <T> List<T> objectsOfType(Class<T> type) {
        var found = new ArrayList<T>();
        for (var argument : arguments) {
            var pointers =
                    switch (argument) {
                        case Long one -> new long[] {one};
                        case long[] several -> several;
                        case null, default -> new long[0];
                    };
            for (long pointer : pointers) {
                var object = NativeHandles.get(pointer);
                if (type.isInstance(object)) {
                    found.add(type.cast(object));
                }
            }
        }
        return found;
    }

    /// The first of [#objectsOfType], or a default.
    <T> T objectOrDefault(Class<T> type, T absent) {
        var found = objectsOfType(type);
        return found.isEmpty() ? absent : found.getFirst();
    }

    /// The options among the pointers, or the defaults.
    OptionSet optionsArgument() {
        return objectOrDefault(OptionSet.class, OptionSet.DEFAULTS);
    }

    long longArgument(int index) {
        return ((Number) arguments.get(index)).longValue();
    }

    /// All arguments of a type.
    <T> List<T> argumentsOfType(Class<T> type) {
        return arguments.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /// The first argument of a type.
    <T> T first(Class<T> type) {
        return argumentsOfType(type).stream().findFirst().orElseThrow(this::unsupported);
    }

    /// The byte arrays and buffers, each limited by the length, or offset and length, that follow
    /// it. They share the memory of the arguments.
    List<ByteBuffer> bufferArguments() {
        var buffers = new ArrayList<ByteBuffer>();
        for (int i = 0; i < arguments.size(); i++) {
            var whole =
                    switch (arguments.get(i)) {
                        case byte[] array -> ByteBuffer.wrap(array);
                        case ByteBuffer buffer -> buffer.duplicate().clear();
                        case null, default -> null;
                    };
            if (whole != null && isIntArgument(i + 1) && isIntArgument(i + 2)) {
                buffers.add(whole.slice((int) longArgument(i + 1), (int) longArgument(i + 2)));
            } else if (whole != null) {
                buffers.add(
                        isIntArgument(i + 1) ? whole.slice(0, (int) longArgument(i + 1)) : whole);
            }
        }
        return buffers;
    }

    private boolean isIntArgument(int index) {
        return index < arguments.size() && arguments.get(index) instanceof Integer;
    }

    /// A copy of one of the [#bufferArguments].
    byte[] copyBufferArgument(int index) {
        return copy(bufferArguments().get(index));
    }

    static byte[] copy(ByteBuffer buffer) {
        var bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    /// A copy that the program may change; null stays null.
    static byte[] copy(byte[] value) {
        return Optional.ofNullable(value).map(byte[]::clone).orElse(null);
    }

    /// Copies as much of a value as fits into the last of the [#bufferArguments].
    ///
    /// @return the value's full length
    int fillOutputBuffer(byte[] value) {
        var target = bufferArguments().getLast();
        target.put(value, 0, Math.min(value.length, target.remaining()));
        return value.length;
    }

    /// A class of the program's rocksdbjni.
    Class<?> type(String simpleName) {
        try {
            return Class.forName(
                    "org.rocksdb." + simpleName, true, declaringClass.getClassLoader());
        } catch (ClassNotFoundException _) {
            throw StatusException.unsupported("this version of rocksdbjni", "no " + simpleName);
        }
    }

    /// Creates an object of the program's rocksdbjni, with the public constructor that takes this
    /// number of arguments.
    Object newInstance(String simpleName, Object... values) {
        try {
            return Arrays.stream(type(simpleName).getConstructors())
                    .filter(it -> it.getParameterCount() == values.length)
                    .findFirst()
                    .orElseThrow(NoSuchMethodException::new)
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw StatusException.unsupported("this version of rocksdbjni", simpleName + ": " + e);
        }
    }

    /// A constant of an enum of the program's rocksdbjni.
    Object enumConstant(String simpleName, String name) {
        return Arrays.stream(type(simpleName).getEnumConstants())
                .filter(it -> ((Enum<?>) it).name().equals(name))
                .findFirst()
                .orElseThrow(this::unsupported);
    }

    /// The public method that has this name and number of parameters.
    static Method findMethod(Class<?> type, String name, int parameters) {
        return Arrays.stream(type.getMethods())
                .filter(it -> it.getName().equals(name) && it.getParameterCount() == parameters)
                .findFirst()
                .orElseThrow(() -> StatusException.unsupported("this version of rocksdbjni", name));
    }

    /// @param target null for a static method
    static Object invoke(Method method, Object target, Object... values) {
        try {
            return method.invoke(target, values);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException own
                    ? own
                    : new IllegalStateException(e.getCause());
        } catch (IllegalAccessException e) {
            throw StatusException.unsupported("this version of rocksdbjni", e.toString());
        }
    }

    /// Zero or false, as the method's result type requires.
    Object zeroResult() {
        for (var declared : declaringClass.getDeclaredMethods()) {
            if (!Modifier.isPublic(declared.getModifiers())
                    && (declared.getName().equals(methodName)
                            || declared.getName().equals(methodName + "Jni"))
                    && declared.getReturnType().isPrimitive()) {
                return declared.getReturnType() == boolean.class ? (Object) false : (Object) 0;
            }
        }
        throw unsupported();
    }

    UnsupportedOperationException unsupported() {
        return StatusException.unsupported(
                "this call", declaringClass.getSimpleName() + "." + methodName);
    }
}
