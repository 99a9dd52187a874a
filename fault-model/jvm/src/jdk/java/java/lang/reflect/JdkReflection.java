package java.lang.reflect;

/// Reflection helpers that call private JDK methods and constructors in any module, bypassing
/// access checks. The replacements in the patched JDK use them.
public final class JdkReflection {

    private JdkReflection() {}

    /// Loads a JDK class from a module that `java.base` cannot refer to directly.
    public static Class<?> type(String name) {
        try {
            return Class.forName(name, true, ClassLoader.getPlatformClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    /// Calls a static method.
    ///
    /// @param arguments whose classes must equal the parameter types exactly
    public static Object call(Class<?> type, String method, Object... arguments) {
        return call(null, type, method, arguments);
    }

    /// Calls an instance method that has no parameters.
    public static Object callOn(Object on, String method) {
        return call(on, on.getClass(), method);
    }

    /// Calls a method without parameters that a superclass of the object declares.
    public static Object callOn(Object on, Class<?> declarer, String method) {
        return call(on, declarer, method);
    }

    private static Object call(Object on, Class<?> type, String method, Object... arguments) {
        var types = new Class<?>[arguments.length];
        for (int i = 0; i < types.length; i++) {
            types[i] = arguments[i].getClass();
        }
        try {
            var found = type.getDeclaredMethod(method, types);
            found.override = true;
            return found.invoke(on, arguments);
        } catch (InvocationTargetException e) {
            throw new AssertionError(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    /// Creates an object with the first constructor that takes this number of arguments.
    public static Object newInstance(Class<?> type, Object... arguments) {
        try {
            for (var found : type.getDeclaredConstructors()) {
                if (found.getParameterCount() == arguments.length) {
                    found.override = true;
                    return found.newInstance(arguments);
                }
            }
            throw new AssertionError(type + " cannot be made of " + arguments.length);
        } catch (InvocationTargetException e) {
            throw new AssertionError(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
