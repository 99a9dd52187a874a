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

/// Reads one component of a record class, for code that encodes observations.
///
/// It reads by reflection at first. A component that is read often gets code of its own, which
/// takes a while to make, and then reads in a fraction of the time. Several threads may use it.
public final class Accessor {

    /// So many reads come before code is made.
    static final int OFTEN = 1000;

    private static final ClassValue<List<Accessor>> OF_RECORD =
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
    private final Integer usual; // null if nothing is
    private final boolean isNumber;

    // The code has no state, so a thread may see it early, late or not at all.
    private Function<Object, Object> valueCode;
    private ToLongFunction<Object> numberCode;
    private int reads;

    private Accessor(RecordComponent component) {
        name = component.getName();
        method = component.getAccessor();
        isNumber = component.getType() == long.class || component.getType() == int.class;
        var usually = component.getAnnotation(Usually.class);
        usual = usually == null ? null : usually.value();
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
    /// @throws IllegalArgumentException if it is none, or if its module does not let the kernel
    ///   read it
    public static List<Accessor> of(Class<?> type) {
        return OF_RECORD.get(type);
    }

    /// The name of the component.
    public String name() {
        return name;
    }

    /// Whether the component is an `int` or a `long`, so that [#number] reads it.
    public boolean isNumber() {
        return isNumber;
    }

    /// Whether the component is declared to be [Usually] something.
    public boolean hasUsual() {
        return usual != null;
    }

    /// Whether a value is what the component is [Usually].
    public boolean isUsual(Object value) {
        return usual != null && usual.equals(value);
    }

    /// The component of a record.
    public Object value(Object record) {
        var code = valueCode;
        if (code != null) {
            return code.apply(record);
        }
        return isNumber && numberCode != null ? boxed(number(record)) : reflect(record);
    }

    /// The component of a record, without a box, if it [is a number][#isNumber].
    public long number(Object record) {
        var code = numberCode;
        return code == null ? ((Number) reflect(record)).longValue() : code.applyAsLong(record);
    }

    private Object boxed(long number) {
        return method.getReturnType() == int.class ? (Object) (int) number : (Object) number;
    }

    private Object reflect(Object record) {
        if (++reads == OFTEN) {
            makeCode();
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

    /// The JVM makes no such code for a record of another module or class loader, which is then
    /// read as before.
    @SuppressWarnings("unchecked") // the code is made for these types
    private void makeCode() {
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
                numberCode = (ToLongFunction<Object>) code;
            } else {
                valueCode = (Function<Object, Object>) code;
            }
        } catch (Error e) {
            throw e;
        } catch (Throwable _) {
            // Reflection gives the same values.
        }
    }
}
