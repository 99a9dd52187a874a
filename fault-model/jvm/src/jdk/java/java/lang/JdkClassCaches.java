package java.lang;

import jdk.internal.misc.Unsafe;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.JdkReflection;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// Evicts a reused loader's classes from the JDK's JVM-wide caches (JMX, RMI, `java.beans`) between
/// simulated processes. The entries hold reflective objects, and with them the annotations and enum
/// constants of the previous process.
final class JdkClassCaches {

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    /// A class, a static field, and the instance fields that lead to a map.
    private static final List<String> CACHE_MAP_PATHS =
            List.of(
                    "com.sun.beans.TypeResolver CACHE map",
                    "com.sun.jmx.mbeanserver.DefaultMXBeanMappingFactory mappings",
                    "com.sun.jmx.mbeanserver.Introspector$SimpleIntrospector cache",
                    "com.sun.jmx.mbeanserver.MXBeanIntrospector instance perInterfaceMap",
                    "com.sun.jmx.mbeanserver.MXBeanIntrospector mbeanInfoMap",
                    "com.sun.jmx.mbeanserver.StandardMBeanIntrospector definitelyImmutable",
                    "com.sun.jmx.mbeanserver.StandardMBeanIntrospector mbeanInfoMap",
                    "com.sun.jmx.mbeanserver.StandardMBeanIntrospector perInterfaceMap",
                    "java.rmi.server.RemoteObjectInvocationHandler methodToHash_Maps internalMap",
                    "javax.management.MBeanInfo arrayGettersSafeMap",
                    "javax.management.StandardMBean mbeanInfoSafeMap",
                    "sun.management.MappedMXBeanType convertedTypes",
                    "sun.rmi.server.UnicastServerRef hashToMethod_Maps internalMap",
                    "sun.rmi.server.UnicastServerRef withoutSkeletons",
                    "sun.rmi.server.Util withoutStubs");

    /// Caches of `java.beans` that can only be cleared as a whole.
    private static final List<String> BEAN_FINDER_CACHES =
            List.of(
                    "com.sun.beans.finder.ConstructorFinder CACHE",
                    "com.sun.beans.finder.MethodFinder CACHE");

    private JdkClassCaches() {}

    /// Removes the entries for the classes of a loader.
    static void evict(ClassLoader loader) {
        for (var path : CACHE_MAP_PATHS) {
            if (readFieldPath(path) instanceof Map<?, ?> map) {
                map.keySet().removeIf(key -> refersToLoader(key, loader));
            }
        }
        for (var path : BEAN_FINDER_CACHES) {
            var cache = readFieldPath(path);
            if (cache != null) {
                JdkReflection.callOn(cache, cache.getClass().getSuperclass(), "clear");
            }
        }
        var beans = findInitialisedClass("com.sun.beans.introspect.ClassInfo");
        if (beans != null) {
            for (var type : new ArrayList<>(loader.classes)) {
                JdkReflection.call(beans, "remove", type);
            }
        }
    }

    private static boolean refersToLoader(Object key, ClassLoader loader) {
        return switch (key) {
            case Class<?> type -> type.getClassLoader() == loader;
            case GenericArrayType array -> refersToLoader(array.getGenericComponentType(), loader);
            case ParameterizedType type ->
                    refersToLoader(type.getRawType(), loader)
                            || Arrays.stream(type.getActualTypeArguments())
                                    .anyMatch(argument -> refersToLoader(argument, loader));
            case null, default -> false;
        };
    }

    /// Returns null if no program has used the class.
    private static Class<?> findInitialisedClass(String name) {
        var type = ClassLoader.findBootstrapClassOrNull(name);
        return type == null || UNSAFE.shouldBeInitialized(type) ? null : type;
    }

    private static Object readFieldPath(String path) {
        var names = path.split(" ");
        var type = findInitialisedClass(names[0]);
        if (type == null) {
            return null;
        }
        var value = UNSAFE.getReference(type, UNSAFE.objectFieldOffset(type, names[1]));
        for (int i = 2; i < names.length; i++) {
            value = UNSAFE.getReference(value, fieldOffset(value.getClass(), names[i]));
        }
        return value;
    }

    private static long fieldOffset(Class<?> type, String name) {
        for (var field : type.getDeclaredFields0(false)) {
            if (field.getName().equals(name)) {
                return UNSAFE.objectFieldOffset(field);
            }
        }
        return fieldOffset(type.getSuperclass(), name);
    }
}
