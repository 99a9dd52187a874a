package java.lang;

import io.faultline.jdk.InPlaceOf;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.SynchronizedMethods;
import java.util.Arrays;
import java.util.Comparator;

/// Makes reflection deterministic by sorting methods and constructors by name and signature.
///
/// HotSpot lists them by the addresses of their names, which differ from one JVM to the next, and
/// frameworks create beans and serialise properties in that order. The JVM needs this class before
/// it can link a lambda.
public final class MemberOrder implements Comparator<Executable> {

    private MemberOrder() {}

    @InPlaceOf(Class.class)
    public static Method[] getDeclaredMethods0(Class<?> type, boolean publicOnly) {
        var methods = type.getDeclaredMethods0(publicOnly);
        Arrays.sort(methods, new MemberOrder());
        SynchronizedMethods.restoreModifiers(methods);
        return methods;
    }

    @InPlaceOf(Class.class)
    public static Constructor<?>[] getDeclaredConstructors0(Class<?> type, boolean publicOnly) {
        Constructor<?>[] constructors = type.getDeclaredConstructors0(publicOnly);
        Arrays.sort(constructors, new MemberOrder());
        return constructors;
    }

    @Override
    public int compare(Executable one, Executable other) {
        int order = one.getName().compareTo(other.getName());
        if (order != 0) {
            return order;
        }
        var these = one.getParameterTypes();
        var those = other.getParameterTypes();
        order = these.length - those.length;
        for (int i = 0; order == 0 && i < these.length; i++) {
            order = these[i].getName().compareTo(those[i].getName());
        }
        return order == 0 && one instanceof Method method && other instanceof Method bridge
                ? method.getReturnType().getName().compareTo(bridge.getReturnType().getName())
                : order;
    }
}
