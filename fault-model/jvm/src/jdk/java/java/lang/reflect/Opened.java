package java.lang.reflect;

/// Calls what is private in the JDK, whichever of its modules has it.
public final class Opened {

    private Opened() {}

    /// A class of the JDK that can be missing from a smaller one.
    public static Class<?> type(String name) {
        try {
            return Class.forName(name, true, ClassLoader.getPlatformClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    /// Calls a static method.
    ///
    /// @param arguments of the very classes that it names
    public static Object call(Class<?> type, String method, Object... arguments) {
        return call(null, type, method, arguments);
    }

    /// Calls a method of an object without parameters.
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

    /// Makes an object by the constructor with so many parameters.
    public static Object make(Class<?> type, Object... arguments) {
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
