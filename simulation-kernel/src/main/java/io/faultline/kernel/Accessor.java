package io.faultline.kernel;

import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// A fast reader for one component of a record class, used by the code that encodes a trace's
/// observations.
///
/// Reads by reflection at first. After many reads it generates a lambda with `LambdaMetafactory`,
/// which is slow to create but much faster to call. Thread-safe.
public final class Accessor {

    /// The number of reflective reads before a lambda is generated.
    static final int LAMBDA_THRESHOLD = 1000;

    private static final ClassValue<List<Accessor>> ACCESSORS_BY_RECORD =
            new ClassValue<>() {
                @Override
                protected List<Accessor> computeValue(Class<?> type) {
                    if (!type.isRecord()) {
                        throw new IllegalArgumentException(type.getName() + " is not a record");
                    }
                    return Stream.of(type.getRecordComponents()).map(Accessor::new).toList();
                }
            };

    private final String name;
    private final Method method;
    private final Integer usualValue; // null without @Usually
    private final boolean isNumber;

    // A benign race: the lambdas are stateless, so a thread may see them late or not at all.
    private Function<Object, Object> valueGetter;
    private ToLongFunction<Object> numberGetter;
    private int reflectiveReads;

    private Accessor(RecordComponent component) {
        name = component.getName();
        method = component.getAccessor();
        isNumber = component.getType() == long.class || component.getType() == int.class;
        var usually = component.getAnnotation(Usually.class);
        usualValue = usually == null ? null : usually.value();
        if (!method.trySetAccessible()) {
            var type = component.getDeclaringRecord();
            var kernel = Accessor.class.getModule();
            throw new IllegalArgumentException(
                    "the kernel cannot read the observation %s: add \"opens %s%s;\" to the module-info.java of module %s"
                            .formatted(
                                    type.getName(),
                                    type.getPackageName(),
                                    kernel.isNamed() ? " to " + kernel.getName() : "",
                                    type.getModule().getName()));
        }
    }

    /// The accessors of a record class, in the order of its components.
    ///
    /// @throws IllegalArgumentException if the class is not a record, or its module is not open to
    ///   the kernel
    public static List<Accessor> of(Class<?> type) {
        return ACCESSORS_BY_RECORD.get(type);
    }

    /// The name of the component.
    public String name() {
        return name;
    }

    /// Whether the component is an `int` or a `long`, so that [#number] reads it.
    public boolean isNumber() {
        return isNumber;
    }

    /// Whether the component is annotated with [Usually].
    public boolean hasUsual() {
        return usualValue != null;
    }

    /// Whether a value equals the component's [Usually] value.
    public boolean isUsual(Object value) {
        return usualValue != null && usualValue.equals(value);
    }

    /// Reads the component of a record.
    public Object value(Object record) {
        var code = valueGetter;
        if (code != null) {
            return code.apply(record);
        }
        return isNumber && numberGetter != null
                ? boxAsComponentType(number(record))
                : readReflectively(record);
    }

    /// Reads the component without boxing; only for a component that [is a number][#isNumber].
    public long number(Object record) {
        var code = numberGetter;
        return code == null
                ? ((Number) readReflectively(record)).longValue()
                : code.applyAsLong(record);
    }

    private Object boxAsComponentType(long number) {
        return method.getReturnType() == int.class ? (Object) (int) number : (Object) number;
    }

    private Object readReflectively(Object record) {
        if (++reflectiveReads == LAMBDA_THRESHOLD) {
            generateGetter();
        }
        try {
            return method.invoke(record);
        } catch (InvocationTargetException e) {
            switch (e.getCause()) {
                case RuntimeException thrown -> throw thrown;
                case Error thrown -> throw thrown;
                default -> throw new IllegalStateException("cannot read " + method, e);
            }
        } catch (IllegalAccessException e) {
            throw new AssertionError("it was made accessible", e);
        }
    }

    /// Generates the lambda. This fails for a record in another module or class loader, which is
    /// then still read by reflection.
    @SuppressWarnings("unchecked") // the code is made for these types
    private void generateGetter() {
        try {
            var lookup =
                    MethodHandles.privateLookupIn(
                            method.getDeclaringClass(), MethodHandles.lookup());
            var handle = lookup.unreflect(method);
            var site =
                    LambdaMetafactory.metafactory(
                            lookup,
                            isNumber ? "applyAsLong" : "apply",
                            MethodType.methodType(isNumber ? ToLongFunction.class : Function.class),
                            MethodType.methodType(
                                    isNumber ? long.class : Object.class, Object.class),
                            handle,
                            isNumber
                                    ? handle.type().changeReturnType(long.class)
                                    : handle.type().wrap());
            var code = site.getTarget().invoke();
            if (isNumber) {
                numberGetter = (ToLongFunction<Object>) code;
            } else {
                valueGetter = (Function<Object, Object>) code;
            }
        } catch (Error e) {
            throw e;
        } catch (Throwable _) {
            // Reflection gives the same values.
        }
    }
}
